name: shop
description: Kafka beside an application that uses it
runtime:
  name: nodejs
  options:
    # Node.js 22.18 and later run TypeScript themselves.
    typescript: false
main: index.ts

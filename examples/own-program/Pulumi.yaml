name: shop
description: Kafka beside an application that uses it
runtime:
  name: nodejs
  options:
    # Node.js runs TypeScript itself.
    typescript: false
main: index.ts

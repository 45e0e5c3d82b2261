name: shop
runtime:
  name: python
  options: { toolchain: pip, virtualenv: venv }
description: Kafka for a shop, from a Python program

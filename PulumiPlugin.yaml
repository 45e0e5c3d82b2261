# Makes this folder a package for programs in YAML, Python and Go: see docs/package.md#from-yaml-python-and-go. Pulumi starts `main` of package.json.
runtime:
  name: nodejs
  options:
    # provider/start.mjs loads the TypeScript itself.
    typescript: false
    # Newer releases of Pulumi then install no devDependencies.
    production: true

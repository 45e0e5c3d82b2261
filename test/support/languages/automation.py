"""Runs one operation on the Python example for test/support/engine/languages.ts.

It uses the Automation API, which does not need Pulumi's language host for Python.
"""

import runpy
import sys

import pulumi
from pulumi import automation


def write_files(args):
    if args.type_ != "pulumi:providers:kubernetes":
        return None
    props = {key: value for key, value in args.props.items() if key != "kubeconfig"}
    return pulumi.ResourceTransformResult({**props, "renderYamlToDirectory": "rendered"}, args.opts)


def rendered():
    """The example, with every Kubernetes provider writing files."""
    pulumi.runtime.register_resource_transform(write_files)
    runpy.run_path("__main__.py")


stack = automation.select_stack("dev", "shop", rendered, opts=automation.LocalWorkspaceOptions(work_dir="."))
getattr(stack, sys.argv[1])(on_output=print)

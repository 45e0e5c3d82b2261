// Runs one operation on the Go example through the Automation API, which does not need Pulumi's language host for Go.
// See test/support/engine/languages.ts.
package main

import (
	"context"
	"log"
	"os"
	"testing"

	"github.com/pulumi/pulumi/sdk/v3/go/auto"
	"github.com/pulumi/pulumi/sdk/v3/go/auto/optpreview"
	"github.com/pulumi/pulumi/sdk/v3/go/auto/optup"
	"github.com/pulumi/pulumi/sdk/v3/go/pulumi"
)

func TestMain(*testing.M) {
	ctx := context.Background()
	stack, err := auto.SelectStackInlineSource(ctx, "dev", "shop", rendered, auto.WorkDir("."))
	if err != nil {
		log.Fatal(err)
	}
	if os.Args[1] == "preview" {
		_, err = stack.Preview(ctx, optpreview.ProgressStreams(os.Stdout))
	} else {
		_, err = stack.Up(ctx, optup.ProgressStreams(os.Stdout))
	}
	if err != nil {
		log.Fatal(err)
	}
}

// Runs the example, and makes every Kubernetes provider render its manifests to files.
func rendered(ctx *pulumi.Context) error {
	err := ctx.RegisterResourceTransform(func(_ context.Context, args *pulumi.ResourceTransformArgs) *pulumi.ResourceTransformResult {
		if args.Type != "pulumi:providers:kubernetes" {
			return nil
		}
		delete(args.Props, "kubeconfig")
		args.Props["renderYamlToDirectory"] = pulumi.String("rendered")
		return &pulumi.ResourceTransformResult{Props: args.Props, Opts: args.Opts}
	})
	if err != nil {
		return err
	}
	return shop(ctx)
}

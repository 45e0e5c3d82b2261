// Serves cert-manager's validating and mutating admission webhook on the host.
//
// The admission plugins and their HTTP handlers are cert-manager's. Its server is not used, because that listens on
// every interface and needs 120 more packages to be compiled. When you upgrade cert-manager, compare the list of
// plugins below with the one in its internal/webhook/webhook.go.
//
// Arguments: a kubeconfig, the address to listen on, a certificate file and its key file.
package main

import (
	"context"
	"log"
	"net/http"
	"os"

	acme "github.com/cert-manager/cert-manager/internal/apis/acme/install"
	certmanager "github.com/cert-manager/cert-manager/internal/apis/certmanager/install"
	meta "github.com/cert-manager/cert-manager/internal/apis/meta/install"
	"github.com/cert-manager/cert-manager/internal/webhook/admission/certificaterequest/approval"
	"github.com/cert-manager/cert-manager/internal/webhook/admission/certificaterequest/identity"
	"github.com/cert-manager/cert-manager/internal/webhook/admission/resourcevalidation"
	"github.com/cert-manager/cert-manager/pkg/webhook/admission"
	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apiserver/pkg/authorization/authorizer"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/klog/v2"
	runtimelog "sigs.k8s.io/controller-runtime/pkg/log"
)

func main() {
	kubeconfig, address, certificateFile, keyFile := os.Args[1], os.Args[2], os.Args[3], os.Args[4]
	runtimelog.SetLogger(klog.Background())
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		log.Fatal(err)
	}
	// The default of five requests a second would delay approvals while several stacks are deployed.
	config.QPS, config.Burst = 50, 100
	client := kubernetes.NewForConfigOrDie(config)

	scheme := runtime.NewScheme()
	for _, install := range []func(*runtime.Scheme){certmanager.Install, acme.Install, meta.Install} {
		install(scheme)
	}
	plugins := admission.PluginChain{
		identity.NewPlugin(),
		approval.NewPlugin(accessReviewer{client}, client.Discovery()),
		resourcevalidation.NewPlugin(),
	}
	routes := http.NewServeMux()
	routes.Handle("/mutate", admission.NewCustomMutationWebhook(plugins))
	routes.Handle("/validate", admission.NewCustomValidationWebhook(scheme, plugins))
	routes.HandleFunc("/healthz", func(http.ResponseWriter, *http.Request) {})
	log.Print("listening on ", address)
	log.Fatal(http.ListenAndServeTLS(address, certificateFile, keyFile, routes))
}

// accessReviewer asks the API server whether a user may approve the requests for an issuer.
type accessReviewer struct{ client kubernetes.Interface }

func (reviewer accessReviewer) Authorize(ctx context.Context, action authorizer.Attributes) (authorizer.Decision, string, error) {
	user := action.GetUser()
	extra := map[string]authorizationv1.ExtraValue{}
	for key, values := range user.GetExtra() {
		extra[key] = values
	}
	question := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
		User:   user.GetName(),
		UID:    user.GetUID(),
		Groups: user.GetGroups(),
		Extra:  extra,
		ResourceAttributes: &authorizationv1.ResourceAttributes{
			Namespace: action.GetNamespace(),
			Verb:      action.GetVerb(),
			Group:     action.GetAPIGroup(),
			Version:   action.GetAPIVersion(),
			Resource:  action.GetResource(),
			Name:      action.GetName(),
		},
	}}
	answer, err := reviewer.client.AuthorizationV1().SubjectAccessReviews().Create(ctx, question, metav1.CreateOptions{})
	if err != nil {
		// The approval plugin reports an error as a missing permission, so only this line shows the cause.
		log.Print("the access review failed: ", err)
		return authorizer.DecisionNoOpinion, "", err
	}
	if answer.Status.Allowed {
		return authorizer.DecisionAllow, answer.Status.Reason, nil
	}
	return authorizer.DecisionNoOpinion, answer.Status.Reason, nil
}

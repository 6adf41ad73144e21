package main

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/transport"
)

const (
	podsPath   = "/api/v1/namespaces/default/pods"
	eventsPath = "/api/v1/namespaces/default/events"
	leasesPath = "/apis/coordination.k8s.io/v1/namespaces/default/leases"
	microTime  = "2006-01-02T15:04:05.000000Z"
)

type kubernetes struct{ *http.Client }

// writeThroughAPIServer takes turns at a real API server: as many changes of pods as new events and renewed leases.
func writeThroughAPIServer(ctx context.Context) {
	files := transport.TLSInfo{CertFile: *certs + "/admin.crt", KeyFile: *certs + "/admin.key", TrustedCAFile: *certs + "/ca.crt"}
	k := kubernetes{&http.Client{Transport: &http.Transport{TLSClientConfig: must(files.ClientConfig()), ForceAttemptHTTP2: true}}}
	text()
	// Without a controller manager, nobody else creates what pods need.
	if err := k.call(ctx, http.MethodPost, "/api/v1/namespaces/default/serviceaccounts", `{"metadata":{"name":"default"}}`); err != nil {
		fatal(err)
	}
	takeTurns(ctx, func(ctx context.Context, number int) error {
		n, exists := number/3%*objects, number/3 >= *objects
		now := time.Now().UTC().Format(microTime)
		switch number % 3 {
		case 0:
			if exists {
				return k.call(ctx, http.MethodPatch, fmt.Sprintf("%s/pod-%d/status", podsPath, n), fmt.Sprintf(`{"status":{"message":%q}}`, now))
			}
			return k.call(ctx, http.MethodPost, podsPath, fmt.Sprintf(
				`{"metadata":{"name":"pod-%d"},"spec":{"containers":[{"name":"main","image":"web:1","args":[%q]}]}}`, n, text()[n*500:][:500]))
		case 1:
			return k.call(ctx, http.MethodPost, eventsPath, fmt.Sprintf(
				`{"metadata":{"name":"event-%d"},"involvedObject":{"kind":"Pod","namespace":"default","name":"pod-%d"},"reason":"Pulled","message":%q}`,
				number, n, now))
		default:
			lease := fmt.Sprintf(`{"metadata":{"name":"node-%d"},"spec":{"holderIdentity":"node-%d","renewTime":%q}}`, n, n, now)
			if exists {
				return k.call(ctx, http.MethodPatch, fmt.Sprintf("%s/node-%d", leasesPath, n), lease)
			}
			return k.call(ctx, http.MethodPost, leasesPath, lease)
		}
	})
}

func (k kubernetes) call(ctx context.Context, method, path, body string) error {
	request := must(http.NewRequestWithContext(ctx, method, *apiServerURL+path, strings.NewReader(body)))
	request.Header.Set("Content-Type", "application/json")
	if method == http.MethodPatch {
		request.Header.Set("Content-Type", "application/merge-patch+json")
	}
	request.Header.Set("Accept", "application/vnd.kubernetes.protobuf")
	response, err := k.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	answer, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode >= http.StatusMultipleChoices {
		return fmt.Errorf("%s %s: %s %q", method, path, response.Status, answer)
	}
	return err
}

// Soak puts the mix of a Kubernetes API server on shared connections and checks every byte that comes back. Nothing is
// retried. It exits with 1 at the first lost connection, unexpected status, wrong byte or missing event.
package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
)

func main() {
	endpoints := flag.String("endpoints", "127.0.0.1:2379", "host:port of each member, separated by commas")
	duration := flag.Duration("duration", time.Minute, "how long to write")
	certificates := flag.String("certificates", "", "use TLS with ca.crt, soak.crt and soak.key in this directory")
	pids := flag.String("pids", "", "fail if the memory or open files of these processes keep growing")
	seed := flag.Uint64("seed", 7, "chooses the sizes and operations")
	flag.Parse()

	transport, err := credentialsIn(*certificates)
	if err == nil {
		run := &soak{seed: *seed, began: time.Now(), duration: *duration}
		err = run.on(context.Background(), strings.Split(*endpoints, ","), transport, strings.Fields(*pids))
	}
	if err != nil {
		fmt.Fprintf(os.Stderr, "soak failed (seed %d): %v\n", *seed, err)
		os.Exit(1)
	}
}

func credentialsIn(directory string) (credentials.TransportCredentials, error) {
	if directory == "" {
		return insecure.NewCredentials(), nil
	}
	own, err := tls.LoadX509KeyPair(filepath.Join(directory, "soak.crt"), filepath.Join(directory, "soak.key"))
	if err != nil {
		return nil, err
	}
	authority, err := os.ReadFile(filepath.Join(directory, "ca.crt"))
	if err != nil {
		return nil, err
	}
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM(authority) {
		return nil, errors.New("ca.crt contains no certificate")
	}
	return credentials.NewTLS(&tls.Config{RootCAs: roots, Certificates: []tls.Certificate{own}}), nil
}

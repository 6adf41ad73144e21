package main

import (
	"context"
	"fmt"
	"math/rand"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// fanOut sends -rate changes per second to -watchers clients. Each event that arrives counts as a request.
func fanOut(ctx context.Context, addresses []string) {
	const folder = "/routes/"
	text()
	clients := connectMany(ctx, addresses, *watchers)
	watches := make([]clientv3.WatchChan, len(clients))
	inParallel(len(clients), func(i int) { watches[i] = clients[i].Watch(ctx, folder, clientv3.WithPrefix()) })

	s := &apiServer{run: start(ctx)}
	received := make([]atomic.Int64, len(watches))
	for i, watch := range watches {
		go s.follow(watch, &received[i], &s.requests)
	}
	var written atomic.Int64
	total := s.work(1, func(int) {
		s.pace(func(number int, _ time.Time) {
			route := object{key: fmt.Sprint(folder, number)}
			must(clients[number%len(clients)].Put(ctx, route.key, route.next(rand.New(rand.NewSource(int64(number))))))
			written.Add(1)
		})
		awaitEvents(received, int(written.Load()))
	})
	total.showAs("events", "")
}

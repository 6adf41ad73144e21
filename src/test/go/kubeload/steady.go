package main

import (
	"context"
	"fmt"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// callSteadily writes and reads recorded pods in turn, from one client that knows all members, as an API server does.
// Failed calls are its result, so they do not change the exit code. Their time counts in the latency too.
func callSteadily(ctx context.Context, addresses []string) {
	lives()
	c := must(clientv3.New(configFor(addresses...)))
	must(c.Get(ctx, registry))
	var mutex sync.Mutex
	messages := map[string]int{}
	r := start(ctx)
	total := r.work(1, func(int) {
		r.pace(func(number int, due time.Time) {
			pod, age := number/2%*objects, number/2 / *objects % versionsPerLife
			key := fmt.Sprint(registry, "steady/", pod)
			call := clientv3.OpGet(key)
			if number%2 == 0 {
				call = clientv3.OpPut(key, recordedLife(pod)[age])
			}
			// A call outlasts the run, whose end would otherwise hide a stall.
			limited, cancel := context.WithTimeout(context.Background(), callTimeout)
			defer cancel()
			// The client would retry a plain read, and so hide its failure.
			_, err := c.Txn(limited).Then(call).Commit()
			r.requests.add(time.Since(due))
			if err != nil {
				mutex.Lock()
				defer mutex.Unlock()
				messages[err.Error()]++
			}
		})
	})
	total.Errors = messages
	show(total, "%d calls %s; failed: %v", total.Count, total, messages)
}

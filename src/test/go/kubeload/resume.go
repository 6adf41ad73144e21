package main

import (
	"context"
	"fmt"
	"strconv"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// resumeWatchers does what the quiet clients of a lost member do: each watches at another, from the last revision that
// it has seen. Then their folder changes. Latency is the time from the start until a client has that change.
// A client of etcd is connected to all its endpoints, so that comes before the start. A line marks the start.
func resumeWatchers(ctx context.Context, addresses []string) {
	const folder = "/quiet/"
	ctx, cancel := context.WithTimeout(ctx, *duration)
	defer cancel()
	writer := connect(addresses[:1])[0]
	seen := must(writer.Get(ctx, folder)).Header.Revision
	inParallel(*resume, func(number int) { must(writer.Put(ctx, fmt.Sprint("/busy/", number%1000), strconv.Itoa(number))) })
	clients := connectMany(ctx, addresses, *watchers)

	show(summary{}, "the watchers resume")
	// Whoever reads that line takes the members' CPU time.
	time.Sleep(100 * time.Millisecond)
	var times samples
	var created, served sync.WaitGroup
	begin := time.Now()
	for _, c := range clients {
		created.Add(1)
		served.Go(func() {
			events := c.Watch(ctx, folder, clientv3.WithPrefix(), clientv3.WithRev(seen+1))
			created.Done()
			if response := <-events; len(response.Events) != 1 {
				fail(fmt.Errorf("watch: %d events for one write (%v)", len(response.Events), response.Err()))
			}
			times.add(time.Since(begin))
		})
	}
	created.Wait()
	must(writer.Put(ctx, folder+"changed", ""))
	served.Wait()
	times.since(0, time.Since(begin)).showAs("watchers", "")
}

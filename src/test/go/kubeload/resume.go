package main

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// Its revision is the last one that the quiet watchers have seen.
const quietSince = "/quiet/since"

// writeVersions creates a folder of -objects, and then makes -versions small changes elsewhere, each with its own revision.
func writeVersions(ctx context.Context, c *clientv3.Client) {
	must(0, putAll(ctx, c, 0, *objects, func(int, int64) {}))
	must(c.Put(ctx, quietSince, ""))
	var writers sync.WaitGroup
	for worker := range *workers {
		writers.Go(func() {
			for number := worker; number < *versions; number += *workers {
				must(c.Put(ctx, fmt.Sprintf("/busy/%d", number%1000), strconv.Itoa(number)))
			}
		})
	}
	writers.Wait()
}

// resumeWatchers does what the clients of a lost member do: each watches at another, from the last
// revision that it has seen. Then their folders change. Latency is the time from the start until a client has that change.
// A client of etcd is connected to all its endpoints, so that comes before the start, except with "connect". A line marks the start.
func resumeWatchers(ctx context.Context, addresses []string) {
	ctx, cancel := context.WithTimeout(ctx, *duration)
	defer cancel()
	writer := connect(addresses[:1])[0]
	since := must(writer.Get(ctx, quietSince))
	if len(since.Kvs) == 0 || *watchers < 1 {
		fatal(fmt.Errorf("-resume needs -watchers, and a store that -versions has filled"))
	}
	oldest, newest := since.Kvs[0].ModRevision, since.Header.Revision
	var all, prompt samples
	var created, served sync.WaitGroup
	var folders []string
	clients := make([]func() *clientv3.Client, *watchers)
	for number := range clients {
		clients[number] = sync.OnceValue(func() *clientv3.Client { return connect([]string{addresses[number%len(addresses)]})[0] })
		if *resume != "connect" {
			must(clients[number]().Get(ctx, quietSince, clientv3.WithSerializable()))
		}
	}
	time.Sleep(time.Second)
	show(summary{}, "the watchers resume")
	// Whoever reads that line takes the members' CPU time.
	time.Sleep(100 * time.Millisecond)
	begin := time.Now()
	for number := range *watchers {
		folder, from := resumePoint(number, oldest, newest)
		folders = append(folders, folder)
		created.Add(1)
		served.Go(func() {
			first := folder
			if *resume == "ranges" {
				// No two are the same, and each begins before all objects.
				first += fmt.Sprintf("!%d", number)
			}
			events := clients[number]().Watch(ctx, first, clientv3.WithRange(clientv3.GetPrefixRangeEnd(folder)), clientv3.WithRev(from))
			created.Done()
			awaitChangeAfter(events, newest)
			all.add(time.Since(begin))
		})
	}
	created.Wait()
	for some := range slices.Chunk(slices.Compact(folders), transactionOps) {
		var puts []clientv3.Op
		for _, folder := range some {
			puts = append(puts, clientv3.OpPut(folder+"changed", ""))
		}
		must(writer.Txn(ctx).Then(puts...).Commit())
	}
	// One more watcher has missed only these changes.
	asked := time.Now()
	awaitChangeAfter(writer.Watch(ctx, folders[0], clientv3.WithPrefix(), clientv3.WithRev(newest+1)), newest)
	prompt.add(time.Since(asked))
	served.Wait()
	result, beside := all.since(0, time.Since(begin)), prompt.since(0, time.Since(asked))
	result.Events = &beside
	result.showAs("watchers", fmt.Sprintf("; one that has missed little %.0f ms", beside.Max))
}

func resumePoint(number int, oldest, newest int64) (folder string, from int64) {
	spread := oldest + (newest-oldest)/2*int64(number)/int64(*watchers)
	switch *resume {
	case "same", "connect":
		return "/quiet/all/", oldest
	case "own":
		return fmt.Sprintf("/quiet/%d/", number), spread
	case "large", "ranges":
		return pods, spread
	}
	fatal(fmt.Errorf("-resume does not know %q", *resume))
	return "", 0
}

func awaitChangeAfter(events clientv3.WatchChan, revision int64) {
	for response := range events {
		if slices.ContainsFunc(response.Events, func(event *clientv3.Event) bool { return event.Kv.ModRevision > revision }) {
			return
		}
	}
	fail(fmt.Errorf("a watch has ended without a change after revision %d", revision))
}

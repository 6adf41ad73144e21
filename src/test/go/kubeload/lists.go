package main

import (
	"cmp"
	"context"
	"fmt"
	"math/rand"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// timeLists lists a folder of -objects again and again for -duration, and fills it first if it is empty.
func timeLists(ctx context.Context, c *clientv3.Client) {
	folder := fmt.Sprintf("/registry/listed-%d/", *objects)
	if must(c.Get(ctx, folder, clientv3.WithPrefix(), clientv3.WithCountOnly())).Count == 0 {
		fillFolder(ctx, c, folder)
	}
	var times samples
	begin := time.Now()
	for time.Since(begin) < *duration {
		// As in a store that is in use, each list has a revision of its own, which is no longer the newest.
		revision := must(c.Put(ctx, "/listed", "")).Header.Revision
		must(c.Put(ctx, "/listed", ""))
		asked := time.Now()
		listFolder(ctx, c, folder, revision)
		times.add(time.Since(asked))
	}
	times.since(0, time.Since(begin)).showAs("lists", "")
}

// listTogether fills a folder with running pods, and lets all clients list it again and again. Each page counts as a request.
func listTogether(ctx context.Context, clients []*clientv3.Client) {
	const folder, runningAge = "/registry/running/", 6
	putRecorded(ctx, clients[0], folder, runningAge)
	extent := clientv3.WithLimit(pageObjects)
	if *countOnly {
		extent = clientv3.WithCountOnly()
	}
	r := start(ctx)
	r.work(len(clients), func(number int) {
		for from, revision := folder, int64(0); r.Err() == nil; {
			asked := time.Now()
			page := must(clients[number].Get(context.Background(), from,
				clientv3.WithRange(clientv3.GetPrefixRangeEnd(folder)), extent, clientv3.WithRev(revision)))
			r.requests.add(time.Since(asked))
			if page.More {
				from, revision = string(page.Kvs[len(page.Kvs)-1].Key)+"\x00", cmp.Or(revision, page.Header.Revision)
			} else {
				from, revision = folder, 0
			}
		}
	}).showAs("pages", "")
}

// timeOldLists lists the pods of timeCatchUps as they were created, and checks their values.
func timeOldLists(ctx context.Context, c *clientv3.Client) {
	var created int64
	for _, kv := range must(c.Get(ctx, missedFolder, clientv3.WithPrefix(), clientv3.WithKeysOnly())).Kvs {
		created = max(created, kv.CreateRevision)
	}
	lives()
	var times samples
	begin := time.Now()
	for time.Since(begin) < *duration {
		asked := time.Now()
		listed := must(c.Get(ctx, missedFolder, clientv3.WithPrefix(), clientv3.WithRev(created))).Kvs
		times.add(time.Since(asked))
		for number := range *objects {
			if number >= len(listed) || string(listed[number].Value) != recordedLife(number)[0] {
				fatal(fmt.Errorf("the list at revision %d lacks the first version of pod %d", created, number))
			}
		}
	}
	times.since(0, time.Since(begin)).showAs("lists", "")
}

func fillFolder(ctx context.Context, c *clientv3.Client, folder string) {
	random := rand.New(rand.NewSource(1))
	for from := 0; from < *objects; from += transactionOps {
		puts := make([]clientv3.Op, min(transactionOps, *objects-from))
		for i := range puts {
			puts[i] = clientv3.OpPut(fmt.Sprintf("%s%016x", folder, random.Uint64()), value(random))
		}
		must(c.Txn(ctx).Then(puts...).Commit())
	}
}

func listFolder(ctx context.Context, c *clientv3.Client, folder string, revision int64) {
	options := []clientv3.OpOption{
		clientv3.WithRange(clientv3.GetPrefixRangeEnd(folder)), clientv3.WithRev(revision), clientv3.WithLimit(*pageKeys),
	}
	if *keysOnly {
		options = append(options, clientv3.WithKeysOnly())
	}
	for from, left := folder, *objects; left > 0; {
		page := getPage(ctx, c, from, options)
		if page.Count != int64(left) || len(page.Kvs) == 0 || page.More != (len(page.Kvs) < left) {
			fatal(fmt.Errorf("%d keys are left, but a page has %d, the count %d and more=%t", left, len(page.Kvs), page.Count, page.More))
		}
		left -= len(page.Kvs)
		from = string(page.Kvs[len(page.Kvs)-1].Key) + "\x00"
	}
}

func getPage(ctx context.Context, c *clientv3.Client, from string, options []clientv3.OpOption) *clientv3.GetResponse {
	switch *listCall {
	case "range":
		return must(c.Get(ctx, from, options...))
	case "stream":
		return (*clientv3.GetResponse)(must(clientv3.GetStreamToGetResponse(must(c.GetStream(ctx, from, options...)))))
	}
	fatal(fmt.Errorf("-list does not know %q", *listCall))
	return nil
}

package main

import (
	"context"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const missedFolder = "/registry/missed/"

// timeCatchUps lets one watcher after the other read all versions of -objects from the history, with previous values,
// for -duration. It writes that history first if the folder is empty.
func timeCatchUps(ctx context.Context, c *clientv3.Client) {
	versions, write := 2, func(int) { fillFolder(ctx, c, missedFolder) }
	if *recorded {
		versions, write = versionsPerLife, func(age int) { putRecorded(ctx, c, missedFolder, age) }
	}
	if must(c.Get(ctx, missedFolder, clientv3.WithPrefix(), clientv3.WithCountOnly())).Count == 0 {
		for age := range versions {
			write(age)
		}
	}
	oldest := must(c.Get(ctx, missedFolder, append(clientv3.WithFirstCreate(), clientv3.WithKeysOnly())...)).Kvs[0].CreateRevision
	var times samples
	begin := time.Now()
	for time.Since(begin) < *duration {
		asked := time.Now()
		readEvents(ctx, c, oldest, versions**objects)
		times.add(time.Since(asked))
	}
	times.since(0, time.Since(begin)).showAs("catch-ups", "")
}

func readEvents(ctx context.Context, c *clientv3.Client, from int64, left int) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for response := range c.Watch(ctx, missedFolder, clientv3.WithPrefix(), clientv3.WithRev(from), clientv3.WithPrevKV()) {
		if left -= len(response.Events); left == 0 {
			return
		}
	}
	fatal(fmt.Errorf("a watch from revision %d has ended, and lacks %d events", from, left))
}

package main

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

const pageKeysMax = 50

// list reads all keys of the client in pages at one revision. Each page says how many keys remain, and has a time limit
// of its own.
func (c *client) list(ctx context.Context, r *rand.Rand) error {
	need := c.run.history.need()
	defer c.run.history.release(need)
	acknowledged := c.newest.Load()
	need.Store(acknowledged)
	request := &pb.RangeRequest{Key: c.prefix, RangeEnd: c.end, Limit: 10 + r.Int64N(pageKeysMax-10)}
	for remaining := int64(-1); remaining != 0; {
		limited, done := context.WithTimeout(ctx, patience)
		page, err := c.kv.Range(limited, request)
		done()
		if err != nil {
			return err
		}
		if remaining < 0 {
			request.Revision, remaining = page.GetHeader().GetRevision(), page.Count
			need.Store(request.Revision)
		}
		if request.Revision < acknowledged {
			return fmt.Errorf("a list at revision %d after a write at %d", request.Revision, acknowledged)
		}
		if page.Count != remaining || int64(len(page.Kvs)) != min(remaining, request.Limit) || page.More != (remaining > request.Limit) {
			return fmt.Errorf("%d keys remain, but a page has %d of %d", remaining, len(page.Kvs), page.Count)
		}
		for _, kv := range page.Kvs {
			if _, err := verify(kv, c.prefix); err != nil {
				return err
			}
			if bytes.Compare(kv.Key, request.Key) < 0 || kv.ModRevision > request.Revision {
				return fmt.Errorf("%s of revision %d follows %q at %d", kv.Key, kv.ModRevision, request.Key, request.Revision)
			}
			request.Key = append(bytes.Clone(kv.Key), 0)
			c.run.bytes.Add(int64(len(kv.Value)))
		}
		remaining -= int64(len(page.Kvs))
		c.run.pages.Add(1)
	}
	return nil
}

// backup reads a whole backup, whose last message is the SHA-256 of the others. With a small window on a busy connection,
// it may last for minutes, so only the time between two parts is limited.
func (c *client) backup(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	stalled := time.AfterFunc(patience, cancel)
	defer stalled.Stop()
	stream, err := pb.NewMaintenanceClient(c.connection).Snapshot(ctx, &pb.SnapshotRequest{})
	if err != nil {
		return fmt.Errorf("%v: %w", c, err)
	}
	hash := sha256.New()
	var last []byte
	for {
		part, err := stream.Recv()
		if errors.Is(err, io.EOF) {
			break
		} else if !stalled.Reset(patience) {
			return fmt.Errorf("%v: no part of the backup for %v", c, patience)
		} else if err != nil {
			return fmt.Errorf("%v: %w", c, err)
		}
		hash.Write(last)
		last = part.Blob
		c.run.bytes.Add(int64(len(last)))
	}
	if !bytes.Equal(hash.Sum(nil), last) {
		return fmt.Errorf("%v: wrong bytes in a backup", c)
	}
	c.run.backups.Add(1)
	return nil
}

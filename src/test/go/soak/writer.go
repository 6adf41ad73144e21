package main

import (
	"context"
	"fmt"
	"math/rand/v2"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
)

// writer is the only one that changes its keys, so it knows every response in advance.
type writer struct {
	*client
	keys  [][]byte
	known []version
}

func newWriter(c *client, number int) *writer {
	w := &writer{client: c, known: make([]version, c.kind.keysPerWriter)}
	for i := range w.known {
		w.keys = append(w.keys, fmt.Appendf(nil, "%spods/%03d-%03d", c.prefix, i, number))
	}
	return w
}

// step changes a key if it has the expected revision, and reads it otherwise, as an API server does.
func (w *writer) step(ctx context.Context, r *rand.Rand) error {
	i := r.IntN(len(w.keys))
	key, known := w.keys[i], w.known[i]
	switch chance := r.IntN(20); {
	case chance == 0:
		return w.conflict(ctx, key, known)
	case chance == 1 && known.exists():
		w.known[i] = version{}
		return w.delete(ctx, key, known)
	default:
		var err error
		w.known[i], err = w.put(ctx, &pb.PutRequest{Key: key, Value: newValue(r, key, w.kind.valueBytesMax)}, known)
		return err
	}
}

func (c *client) put(ctx context.Context, put *pb.PutRequest, known version) (version, error) {
	response, err := c.change(ctx, put.Key, known, &pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: put}})
	if err != nil {
		return version{}, err
	}
	written := version{revision: response.Header.Revision, checksum: checksumOf(put.Value)}
	c.acknowledged.add(known, written)
	return written, nil
}

func (c *client) delete(ctx context.Context, key []byte, known version) error {
	request := &pb.DeleteRangeRequest{Key: key, PrevKv: true}
	response, err := c.change(ctx, key, known, &pb.RequestOp{Request: &pb.RequestOp_RequestDeleteRange{RequestDeleteRange: request}})
	if err != nil {
		return err
	}
	c.acknowledged.add(known, version{})
	return c.expectOne(response.Responses[0].GetResponseDeleteRange().GetPrevKvs(), known)
}

func (c *client) change(ctx context.Context, key []byte, known version, change *pb.RequestOp) (*pb.TxnResponse, error) {
	response, err := c.txn(ctx, ifRevision(key, known.revision, change))
	if err != nil {
		return nil, err
	}
	if !response.Succeeded || len(response.Responses) != 1 || response.GetHeader().GetRevision() <= known.revision {
		return nil, fmt.Errorf("%s was at revision %d, but the response is %.200v", key, known.revision, response.String())
	}
	c.newest.Store(response.Header.Revision)
	c.run.writes.Add(1)
	return response, nil
}

func (c *client) conflict(ctx context.Context, key []byte, known version) error {
	never := &pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: &pb.PutRequest{Key: key}}}
	response, err := c.txn(ctx, ifRevision(key, known.revision+1, never))
	if err != nil {
		return err
	}
	if response.Succeeded || len(response.Responses) != 1 {
		return fmt.Errorf("a wrong revision of %s got the response %.200v", key, response.String())
	}
	return c.expectOne(response.Responses[0].GetResponseRange().GetKvs(), known)
}

func (c *client) expectOne(kvs []*mvccpb.KeyValue, expected version) error {
	if len(kvs) > 1 {
		return fmt.Errorf("%d values for one key", len(kvs))
	}
	var got version
	for _, kv := range kvs {
		var err error
		if got, err = verify(kv, c.prefix); err != nil {
			return err
		}
		c.run.bytes.Add(int64(len(kv.Value)))
	}
	if got != expected {
		return fmt.Errorf("got %v instead of %v", got, expected)
	}
	return nil
}

func ifRevision(key []byte, revision int64, then *pb.RequestOp) *pb.TxnRequest {
	return &pb.TxnRequest{
		Compare: []*pb.Compare{{Key: key, Target: pb.Compare_MOD, TargetUnion: &pb.Compare_ModRevision{ModRevision: revision}}},
		Success: []*pb.RequestOp{then},
		Failure: []*pb.RequestOp{{Request: &pb.RequestOp_RequestRange{RequestRange: &pb.RangeRequest{Key: key}}}},
	}
}

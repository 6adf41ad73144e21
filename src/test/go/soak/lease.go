package main

import (
	"bytes"
	"context"
	"fmt"
	"math/rand/v2"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

// leaseSeconds is longer than a step may take, so no lease expires.
const leaseSeconds = 600

// lease takes a lease through its life: grant, a key, a keepalive, a look at it, and the revocation.
func (c *client) lease(ctx context.Context, r *rand.Rand) error {
	leases := pb.NewLeaseClient(c.connection)
	granted, err := leases.LeaseGrant(ctx, &pb.LeaseGrantRequest{TTL: leaseSeconds})
	if err != nil {
		return err
	}
	key := fmt.Appendf(nil, "%sevents/%x", c.prefix, granted.ID)
	put := &pb.PutRequest{Key: key, Value: newValue(r, key, c.kind.valueBytesMax), Lease: granted.ID}
	written, err := c.put(ctx, put, version{})
	if err != nil {
		return err
	}
	if err := keepAlive(ctx, leases, granted.ID); err != nil {
		return err
	}
	lease, err := leases.LeaseTimeToLive(ctx, &pb.LeaseTimeToLiveRequest{ID: granted.ID, Keys: true})
	if err != nil {
		return err
	}
	if lease.GrantedTTL != leaseSeconds || len(lease.Keys) != 1 || !bytes.Equal(lease.Keys[0], key) {
		return fmt.Errorf("the lease of %s is %v", key, lease)
	}
	if _, err := leases.LeaseRevoke(ctx, &pb.LeaseRevokeRequest{ID: granted.ID}); err != nil {
		return err
	}
	c.acknowledged.add(written, version{})
	c.run.leases.Add(1)
	return nil
}

// keepAlive renews a lease once and then cancels the stream, as etcd's client does.
func keepAlive(ctx context.Context, leases pb.LeaseClient, id int64) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	stream, err := leases.LeaseKeepAlive(ctx)
	if err != nil {
		return err
	}
	// Recv reports the cause if this fails.
	_ = stream.Send(&pb.LeaseKeepAliveRequest{ID: id})
	renewed, err := stream.Recv()
	if err == nil && (renewed.ID != id || renewed.TTL != leaseSeconds) {
		return fmt.Errorf("the keepalive of %d got the response %v", id, renewed)
	}
	return err
}

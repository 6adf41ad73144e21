package main

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"math/rand/v2"

	"go.etcd.io/etcd/api/v3/mvccpb"
)

const (
	valueBytesMin = 100
	checksumBytes = 4
)

// noise is what values are cut from.
var noise = func() []byte {
	all := make([]byte, 4<<20)
	_, _ = rand.NewChaCha8([32]byte{}).Read(all)
	return all
}()

// valueSize is at most 4 KiB in nine of ten cases, and at most 64 KiB in 99 of 100.
func valueSize(r *rand.Rand, bytesMax int) int {
	switch chance := r.IntN(1000); {
	case chance == 0:
		return bytesMax
	case chance < 10:
	case chance < 100:
		bytesMax = min(bytesMax, 64<<10)
	default:
		bytesMax = min(bytesMax, 4<<10)
	}
	return valueBytesMin + r.IntN(bytesMax-valueBytesMin)
}

// newValue returns random bytes, followed by the checksum of the key and these bytes.
func newValue(r *rand.Rand, key []byte, bytesMax int) []byte {
	value := make([]byte, valueSize(r, bytesMax))
	content := value[:len(value)-checksumBytes]
	copy(content, noise[r.IntN(len(noise)-len(content)):])
	binary.BigEndian.PutUint32(value[len(content):], checksum(key, content))
	return value
}

func checksum(key, content []byte) uint32 {
	return crc32.Update(crc32.ChecksumIEEE(key), crc32.IEEETable, content)
}

func checksumOf(value []byte) uint32 {
	return binary.BigEndian.Uint32(value[len(value)-checksumBytes:])
}

// version identifies a value of a key. The zero value stands for a key that does not exist.
type version struct {
	revision int64
	checksum uint32
}

func (v version) exists() bool { return v.revision != 0 }

func (v version) String() string {
	return fmt.Sprintf("revision %d with checksum %08x", v.revision, v.checksum)
}

// verify checks every byte of a key and its value.
func verify(kv *mvccpb.KeyValue, prefix []byte) (version, error) {
	value := kv.GetValue()
	if len(value) < valueBytesMin || !bytes.HasPrefix(kv.Key, prefix) ||
		checksumOf(value) != checksum(kv.Key, value[:len(value)-checksumBytes]) {
		return version{}, fmt.Errorf("wrong bytes in %.80q at revision %d, %d bytes", kv.GetKey(), kv.GetModRevision(), len(value))
	}
	return version{revision: kv.ModRevision, checksum: checksumOf(value)}, nil
}

package main

import (
	"bufio"
	"bytes"
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"net"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"golang.org/x/net/http2"
	"golang.org/x/net/http2/hpack"
	"google.golang.org/protobuf/proto"
)

const (
	streamsPerConnection = 10
	windowBytes          = 1 << 30
)

// repeatRequest writes HTTP/2 frames itself, because a gRPC client needs more CPU time for a small request than a server.
func repeatRequest(ctx context.Context, address string) {
	key, random := []byte("foo12345"), make([]byte, 256)
	rand.Read(random)
	method, request := "Put", proto.Message(&pb.PutRequest{Key: key, Value: random})
	if *repeat == "range" {
		method, request = "Range", &pb.RangeRequest{Key: key}
	} else if *repeat != "put" || *certs != "" {
		fatal(errors.New("-repeat takes put or range, and does not use TLS"))
	}
	message := must(proto.Marshal(request))
	body := append(binary.BigEndian.AppendUint32([]byte{0}, uint32(len(message))), message...)
	headers := []hpack.HeaderField{
		{Name: ":method", Value: "POST"}, {Name: ":scheme", Value: "http"}, {Name: ":authority", Value: address},
		{Name: ":path", Value: "/etcdserverpb.KV/" + method},
		{Name: "content-type", Value: "application/grpc"}, {Name: "te", Value: "trailers"},
	}
	r := start(ctx)
	r.work(max(1, *workers/streamsPerConnection), func(int) {
		socket := must(net.Dial("tcp", address))
		context.AfterFunc(r, func() { socket.Close() })
		r.failed(exchange(r, socket, headers, body))
	}).showAs("requests", "")
}

// exchange keeps requests outstanding until the connection ends. Errors of writes show when they are flushed.
func exchange(r *run, socket net.Conn, headers []hpack.HeaderField, body []byte) error {
	in, out := bufio.NewReaderSize(socket, 64<<10), bufio.NewWriterSize(socket, 64<<10)
	framer := http2.NewFramer(out, in)
	framer.SetReuseFrames()
	var status string
	decoder := hpack.NewDecoder(4096, func(field hpack.HeaderField) {
		if field.Name == "grpc-status" {
			status = field.Value
		}
	})
	var block bytes.Buffer
	encoder := hpack.NewEncoder(&block)
	out.WriteString(http2.ClientPreface)
	framer.WriteSettings()
	framer.WriteWindowUpdate(0, windowBytes)

	sent := map[uint32]time.Time{}
	next, room, consumed := uint32(1), 65535, uint32(0)
	for {
		for ; len(sent) < streamsPerConnection && room >= len(body); next += 2 {
			block.Reset()
			for _, field := range headers {
				encoder.WriteField(field)
			}
			framer.WriteHeaders(http2.HeadersFrameParam{StreamID: next, BlockFragment: block.Bytes(), EndHeaders: true})
			framer.WriteData(next, true, body)
			sent[next], room = time.Now(), room-len(body)
		}
		if in.Buffered() == 0 {
			if err := out.Flush(); err != nil {
				return err
			}
		}
		frame, err := framer.ReadFrame()
		switch f := frame.(type) {
		case nil:
			return err
		case *http2.HeadersFrame:
			status = "none"
			if _, err := decoder.Write(f.HeaderBlockFragment()); err != nil {
				return err
			}
			if f.StreamEnded() {
				if status != "0" {
					return fmt.Errorf("a response has the gRPC status %s", status)
				}
				r.requests.add(time.Since(sent[f.StreamID]))
				delete(sent, f.StreamID)
			}
		case *http2.DataFrame:
			if consumed += f.Length; consumed > windowBytes/2 {
				framer.WriteWindowUpdate(0, consumed)
				consumed = 0
			}
		case *http2.WindowUpdateFrame:
			if f.StreamID == 0 {
				room += int(f.Increment)
			}
		case *http2.SettingsFrame:
			if !f.IsAck() {
				framer.WriteSettingsAck()
			}
		case *http2.PingFrame:
			if !f.IsAck() {
				framer.WritePing(true, f.Data)
			}
		case *http2.RSTStreamFrame, *http2.GoAwayFrame:
			return fmt.Errorf("the server has sent %v", f)
		}
	}
}

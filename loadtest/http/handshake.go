// A TLS 1.3 client (RFC 8446) for generating load. IT IS NOT SECURE.
//
// A real client's handshake costs more than the server's, so it can't saturate a server with as many cores. This one checks
// no signature, and its X25519 share is the base point, which makes the server's share the shared secret. The server's
// work is unchanged.
package main

import (
	"bufio"
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"io"
	"log"
	"strings"
)

const (
	changeCipherSpec, alert, handshake, applicationData = 20, 21, 22, 23
	clientHello, newSessionTicket, finished             = 1, 4, 20
	groups, signatures, alpn, preSharedKey              = 10, 13, 16, 41
	versions, pskModes, keyShare                        = 43, 45, 51
	tls13, aes128GCM, x25519, ecdsaP256                 = "\x03\x04", "\x13\x01", "\x00\x1d", "\x04\x03"
)

var zeros = strings.Repeat("\x00", 32)

func number(width, value int) string {
	return string(binary.BigEndian.AppendUint32(nil, uint32(value))[4-width:])
}

func vector(width int, body string) string   { return number(width, len(body)) + body }
func message(kind int, body string) string   { return number(1, kind) + vector(3, body) }
func extension(kind int, body string) string { return number(2, kind) + vector(2, body) }

// The reverse of vector.
func split(width int, data string) (body, rest string) {
	length := 0
	for _, digit := range []byte(data[:width]) {
		length = length<<8 | int(digit)
	}
	return data[width : width+length], data[width+length:]
}

func digest(data string) string {
	sum := sha256.Sum256([]byte(data))
	return string(sum[:])
}

func mac(key, data string) string {
	state := hmac.New(sha256.New, []byte(key))
	state.Write([]byte(data))
	return string(state.Sum(nil))
}

func expand(secret, label, context string, length int) string {
	return mac(secret, number(2, length)+vector(1, "tls13 "+label)+vector(1, context)+"\x01")[:length]
}

func derive(secret, label, transcript string) string {
	return expand(secret, label, digest(transcript), 32)
}

func proof(secret, transcript string) string {
	return mac(expand(secret, "finished", "", 32), digest(transcript))
}

// The keys of one direction, good for 256 records.
type keys struct {
	cipher.AEAD
	iv    string
	count byte
}

func newKeys(secret string) *keys {
	block := must(aes.NewCipher([]byte(expand(secret, "key", "", 16))))
	return &keys{must(cipher.NewGCM(block)), expand(secret, "iv", "", 12), 0}
}

func (k *keys) nonce() []byte {
	nonce := []byte(k.iv)
	nonce[11] ^= k.count
	k.count++
	return nonce
}

type ticket struct{ identity, secret string }

type session struct {
	socket     io.Writer
	records    *bufio.Reader
	in, out    *keys
	unread     bytes.Buffer
	resumption string
	ticket     *ticket
}

func (s *session) send(kind int, data string) {
	head := number(1, applicationData) + "\x03\x03" + number(2, len(data)+1+s.out.Overhead())
	must(s.socket.Write(s.out.Seal([]byte(head), s.out.nonce(), []byte(data+number(1, kind)), []byte(head))))
}

func (s *session) receive() (kind byte, data string) {
	head := make([]byte, 5)
	must(io.ReadFull(s.records, head))
	kind, body := head[0], make([]byte, binary.BigEndian.Uint16(head[3:]))
	must(io.ReadFull(s.records, body))
	if kind == applicationData {
		body = must(s.in.Open(body[:0], s.in.nonce(), body, head))
		kind, body = body[len(body)-1], body[:len(body)-1]
	}
	switch kind {
	case alert:
		log.Fatal("TLS alert ", body)
	case changeCipherSpec:
		return s.receive()
	}
	return kind, string(body)
}

// Returns the message and the early secret.
func hello(protocol string, resumed *ticket) (string, string) {
	start := "\x03\x03" + zeros + vector(1, "") + vector(2, aes128GCM) + vector(1, "\x00")
	all := extension(versions, vector(1, tls13)) + extension(groups, vector(2, x25519)) +
		extension(signatures, vector(2, ecdsaP256)) + extension(alpn, vector(2, vector(1, protocol))) +
		extension(keyShare, vector(2, x25519+vector(2, "\x09"+zeros[1:]))) + extension(pskModes, vector(1, "\x01"))
	if resumed == nil {
		return message(clientHello, start+vector(2, all)), mac(zeros, zeros)
	}
	early, blank := mac(zeros, resumed.secret), vector(2, vector(1, zeros))
	all += extension(preSharedKey, vector(2, resumed.identity)+blank)
	bound := strings.TrimSuffix(message(clientHello, start+vector(2, all)), blank)
	return bound + vector(2, vector(1, proof(derive(early, "res binder", ""), bound))), early
}

func serverExtensions(serverHello string) map[byte]string {
	found := map[byte]string{}
	for rest := serverHello[44:]; rest != ""; {
		kind := rest[1]
		found[kind], rest = split(2, rest[2:])
	}
	return found
}

func (s *session) shakeHands(protocol string, resumed *ticket) {
	transcript, secret := hello(protocol, resumed)
	must(io.WriteString(s.socket, number(1, handshake)+"\x03\x01"+vector(2, transcript)))
	_, reply := s.receive()
	transcript += reply
	chosen := serverExtensions(reply)
	if resumed != nil && chosen[preSharedKey] == "" {
		log.Fatal("the server didn't resume the session")
	}
	secret = mac(derive(secret, "derived", ""), chosen[keyShare][4:])
	mine := derive(secret, "c hs traffic", transcript)
	s.in, s.out = newKeys(derive(secret, "s hs traffic", transcript)), newKeys(mine)
	for !strings.HasSuffix(transcript[:len(transcript)-32], message(finished, zeros)[:4]) {
		_, reply = s.receive()
		transcript += reply
	}
	last := message(finished, proof(mine, transcript))
	s.send(handshake, last)
	secret = mac(derive(secret, "derived", ""), zeros)
	s.in, s.out = newKeys(derive(secret, "s ap traffic", transcript)), newKeys(derive(secret, "c ap traffic", transcript))
	s.resumption = derive(secret, "res master", transcript+last)
}

func (s *session) Read(buffer []byte) (int, error) {
	for s.unread.Len() == 0 {
		if kind, data := s.receive(); kind == applicationData {
			s.unread.WriteString(data)
		} else if data[0] == newSessionTicket {
			age := data[8:12]
			nonce, rest := split(1, data[12:])
			label, _ := split(2, rest)
			s.ticket = &ticket{vector(2, label) + age, expand(s.resumption, "resumption", nonce, 32)}
		}
	}
	return s.unread.Read(buffer)
}

func (s *session) Write(data []byte) (int, error) {
	s.send(applicationData, string(data))
	return len(data), nil
}

func (s *session) closeNotify() { s.send(alert, "\x01\x00") }

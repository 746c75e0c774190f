// Opens TLS connections to a local port, asks for one rank on each, and prints how many succeeded.
//
// wrk and h2load can't choose whether to resume sessions, and their handshakes cost more than the server's.
package main

import (
	"bufio"
	"flag"
	"fmt"
	"io"
	"log"
	"math/rand"
	"net"
	"net/http"
	"os"
	"time"
)

var (
	port     = flag.Int("port", 0, "the server's port on 127.0.0.1")
	protocol = flag.String("protocol", "h2", "h2 or http/1.1")
	resume   = flag.Bool("resume", false, "resume sessions, and fail if the server doesn't")
	duration = flag.Duration("duration", 2*time.Second, "how long to run")
	clients  = flag.Int("clients", 64, "connections at a time")
	users    = flag.Int("users", 1, "users with an entry")
	key      = os.Getenv("LAUREL_KEY")
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func askHTTP1(server io.Writer, replies *bufio.Reader, path string) {
	must(fmt.Fprintf(server, "GET %s HTTP/1.1\r\nHost: localhost\r\nX-Api-Key: %s\r\n\r\n", path, key))
	response := must(http.ReadResponse(replies, nil))
	must(io.Copy(io.Discard, response.Body))
	if response.StatusCode != 200 {
		log.Fatal(response.Status)
	}
}

func askHTTP2(server io.Writer, replies *bufio.Reader, path string) {
	const data, headers, settings, endStream, endHeaders, status200 = 0, 1, 4, 1, 4, 0x88
	text := func(value string) string { return string([]byte{byte(len(value))}) + value }
	frame := func(kind, flags, stream byte, payload string) string {
		return string([]byte{0, 0, byte(len(payload)), kind, flags, 0, 0, 0, stream}) + payload
	}
	// GET, https, :path and :authority are in HPACK's static table.
	fields := "\x82\x87\x04" + text(path) + "\x41" + text("localhost") + "\x40" + text("x-api-key") + text(key)
	preface := "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(settings, 0, 0, "")
	must(io.WriteString(server, preface+frame(headers, endStream|endHeaders, 1, fields)))
	for head := make([]byte, 9); head[3] != data || head[4]&endStream == 0; {
		must(io.ReadFull(replies, head))
		payload := make([]byte, int(head[1])<<8|int(head[2]))
		must(io.ReadFull(replies, payload))
		if head[3] == headers && payload[0] != status200 {
			log.Fatal("the status isn't 200")
		}
	}
}

func connectUntil(end time.Time) (count int) {
	var resumed *ticket
	dialer := net.Dialer{KeepAlive: -1}
	records, replies := bufio.NewReader(nil), bufio.NewReader(nil)
	for ; time.Now().Before(end); count++ {
		socket := must(dialer.Dial("tcp", fmt.Sprint("127.0.0.1:", *port)))
		records.Reset(socket)
		server := &session{socket: socket, records: records}
		server.shakeHands(*protocol, resumed)
		replies.Reset(server)
		path := fmt.Sprintf("/v1/leaderboards/bench/rank/player-%08d", 1+rand.Intn(*users))
		if *protocol == "h2" {
			askHTTP2(server, replies, path)
		} else {
			askHTTP1(server, replies, path)
		}
		server.closeNotify()
		socket.Close()
		if *resume {
			if resumed = server.ticket; resumed == nil {
				log.Fatal("the server sent no ticket")
			}
		}
	}
	return count
}

func main() {
	flag.Parse()
	counts, end, total := make(chan int), time.Now().Add(*duration), 0
	for i := 0; i < *clients; i++ {
		go func() { counts <- connectUntil(end) }()
	}
	for i := 0; i < *clients; i++ {
		total += <-counts
	}
	fmt.Println(total)
}

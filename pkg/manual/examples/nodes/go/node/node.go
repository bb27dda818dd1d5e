// Package node is a node of a distributed system: one JSON message a line, over standard input and output.
//
// It runs under Maelstrom and under `consensus-playground nodes`. Where the host offers its clock the node takes
// it: time, timers and random numbers are then the host's, and the same seed gives the same run. Handlers and
// timers run one at a time. To keep runs repeatable, start no goroutine and send nothing in the order of a map.
package node

import (
	"encoding/json"
	"fmt"
	"io"
	"log"
	"math/rand"
	"os"
	"path/filepath"
	"sort"
	"time"
)

// Body is the content of a message that is sent.
type Body map[string]any

// Message is a message that arrived.
type Message struct {
	Src  string
	Body json.RawMessage
	Time *float64
}

// Decode reads the body into a struct.
func (m Message) Decode(into any) { must(json.Unmarshal(m.Body, into)) }

type header struct {
	Type      string
	MsgID     *int64 `json:"msg_id"`
	InReplyTo *int64 `json:"in_reply_to"`
}

// Timer is an action that is planned.
type Timer struct {
	at  float64
	act func()
}

// Cancel keeps the timer from firing. A nil timer is allowed.
func (t *Timer) Cancel() {
	if t != nil {
		t.act = nil
	}
}

// Node holds the handlers and timers of one process.
type Node struct {
	ID     string   // such as n0
	IDs    []string // of all nodes
	Random *rand.Rand

	handlers map[string]func(Message)
	answers  map[int64]func(Message) // by the number of the request
	timers   []*Timer                // the next one first
	lastID   int64
	shown    string
	started  time.Time
	hostTime *float64
}

// New makes a node without handlers.
func New() *Node {
	return &Node{
		Random:   rand.New(rand.NewSource(time.Now().UnixNano())),
		handlers: map[string]func(Message){},
		answers:  map[int64]func(Message){},
		started:  time.Now(),
	}
}

// On handles messages of a kind. The node answers init by itself, before the handler runs.
func (n *Node) On(kind string, handler func(Message)) { n.handlers[kind] = handler }

// Send sends a message.
func (n *Node) Send(to string, body Body) {
	fmt.Printf("%s\n", encode(Body{"src": n.ID, "dest": to, "body": body}))
}

// Call sends a request, and hands the answer to then, if one comes.
func (n *Node) Call(to string, body Body, then func(Message)) {
	n.lastID++
	n.answers[n.lastID] = then
	body["msg_id"] = n.lastID
	n.Send(to, body)
}

// Reply answers a request: with type where it is given, otherwise with its own type and _ok.
func (n *Node) Reply(request Message, body Body) {
	var head header
	request.Decode(&head)
	if body["type"] == nil {
		body["type"] = head.Type + "_ok"
	}
	if head.MsgID != nil {
		body["in_reply_to"] = head.MsgID
		n.Send(request.Src, body)
	}
}

// Error is the body of an error; the codes are Maelstrom's.
func Error(code int, text string) Body { return Body{"type": "error", "code": code, "text": text} }

// Now is the time in milliseconds.
func (n *Node) Now() float64 {
	if n.hostTime != nil {
		return *n.hostTime
	}
	return time.Since(n.started).Seconds() * 1000
}

// After acts after so many milliseconds.
func (n *Node) After(delay float64, act func()) *Timer {
	timer := &Timer{n.Now() + delay, act}
	n.timers = append(n.timers, timer)
	sort.SliceStable(n.timers, func(i, j int) bool { return n.timers[i].at < n.timers[j].at })
	return timer
}

// Show shows something of the node's state on the playground's stage.
func (n *Node) Show(view Body) {
	if line := string(encode(Body{"view": view})); line != n.shown {
		n.shown = line
		fmt.Fprintln(os.Stderr, line)
	}
}

// Save writes the state that must survive a crash, where the host gives each node a folder.
func (n *Node) Save(state any) {
	if folder := os.Getenv("NODE_FOLDER"); folder != "" {
		file := filepath.Join(folder, "state.json")
		must(os.WriteFile(file+".new", encode(state), 0o600))
		must(os.Rename(file+".new", file))
	}
}

// Load reads the state that was saved before a crash, if there is one.
func (n *Node) Load(state any) {
	if folder := os.Getenv("NODE_FOLDER"); folder != "" {
		if saved, err := os.ReadFile(filepath.Join(folder, "state.json")); err == nil {
			must(json.Unmarshal(saved, state))
		}
	}
}

// Run takes messages until there are no more.
func (n *Node) Run() {
	input := make(chan Message)
	go read(input)
	for {
		var alarm <-chan time.Time
		if due := n.fire(); n.hostTime != nil {
			// The host lets nothing happen until the node has said when it wants to be woken.
			n.Send("clock", Body{"type": "wake", "at": due})
		} else if due != nil {
			alarm = time.After(time.Duration((*due - n.Now()) * float64(time.Millisecond)))
		}
		select {
		case message, open := <-input:
			if !open {
				return
			}
			n.handle(message)
		case <-alarm:
		}
	}
}

func read(input chan<- Message) {
	defer close(input)
	for lines := json.NewDecoder(os.Stdin); ; {
		var message Message
		err := lines.Decode(&message)
		if err == io.EOF {
			return
		}
		must(err)
		input <- message
	}
}

// fire runs the timers that are due, and returns the time of the next one.
func (n *Node) fire() *float64 {
	for len(n.timers) > 0 {
		timer := n.timers[0]
		if timer.act != nil && timer.at > n.Now() {
			return &timer.at
		}
		n.timers = n.timers[1:]
		if timer.act != nil {
			timer.act()
		}
	}
	return nil
}

func (n *Node) handle(message Message) {
	var head header
	message.Decode(&head)
	if message.Time != nil {
		n.hostTime = message.Time
	}
	if head.Type == "init" {
		n.begin(message)
	}
	if head.InReplyTo != nil {
		if then := n.answers[*head.InReplyTo]; then != nil {
			delete(n.answers, *head.InReplyTo)
			then(message)
		}
	} else if handler := n.handlers[head.Type]; handler != nil {
		handler(message)
	} else if head.Type != "init" && head.Type != "wake" {
		n.Reply(message, Error(10, head.Type+" is not supported"))
	}
}

func (n *Node) begin(message Message) {
	var body struct {
		ID    string   `json:"node_id"`
		IDs   []string `json:"node_ids"`
		Clock *struct {
			Now  float64
			Seed int64
		}
	}
	message.Decode(&body)
	n.ID, n.IDs = body.ID, body.IDs
	answer := Body{}
	// Numbers begin at the time, so that an answer to a request from before a crash fits no new one.
	n.lastID = time.Now().UnixMicro()
	if body.Clock != nil {
		n.hostTime, n.lastID = &body.Clock.Now, int64(body.Clock.Now*1000)
		n.Random.Seed(body.Clock.Seed)
		answer["clock"] = true
	}
	n.Reply(message, answer)
}

func encode(value any) []byte {
	text, err := json.Marshal(value)
	must(err)
	return text
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// Broadcast tells every node every message, also after a partition. After `go build -o bin/ ./...`:
//
//	consensus-playground nodes -w broadcast --nemesis partition -- bin/broadcast
package main

import "nodes/node"

const retryMs = 200

var (
	n          = node.New()
	messages   = []int{}
	known      = map[int]bool{}
	neighbours []string
)

func learn(request node.Message) {
	var body struct{ Message int }
	request.Decode(&body)
	if !known[body.Message] {
		known[body.Message] = true
		messages = append(messages, body.Message)
		n.Show(node.Body{"messages": len(messages)})
		for _, neighbour := range neighbours {
			if neighbour != request.Src {
				gossip(neighbour, body.Message, new(bool))
			}
		}
	}
	n.Reply(request, node.Body{})
}

// gossip sends a message again and again, until the neighbour has acknowledged it.
func gossip(to string, message int, acknowledged *bool) {
	if !*acknowledged {
		n.Call(to, node.Body{"type": "gossip", "message": message}, func(node.Message) { *acknowledged = true })
		n.After(retryMs, func() { gossip(to, message, acknowledged) })
	}
}

func main() {
	n.On("topology", func(request node.Message) {
		var body struct{ Topology map[string][]string }
		request.Decode(&body)
		neighbours = body.Topology[n.ID]
		n.Show(node.Body{"messages": len(messages)})
		n.Reply(request, node.Body{})
	})
	n.On("broadcast", learn)
	n.On("gossip", learn)
	n.On("read", func(request node.Message) { n.Reply(request, node.Body{"messages": messages}) })
	n.Run()
}

// Command miniplane is a small Kubernetes-like control plane.
package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"maps"
	"net/http"
	"os"
	"sort"
	"strings"
	"sync"
	"time"
)

var bug = os.Getenv("BUG")

type Meta struct {
	Name      string            `json:"name"`
	Namespace string            `json:"namespace,omitempty"`
	Labels    map[string]string `json:"labels,omitempty"`
	Owners    []Owner           `json:"ownerReferences,omitempty"`
	Version   int               `json:"resourceVersion,string,omitempty"`
}
type Owner struct {
	Kind string `json:"kind"`
	Name string `json:"name"`
}
type Spec struct {
	Replicas   *int            `json:"replicas,omitempty"`
	Selector   json.RawMessage `json:"selector,omitempty"`
	Template   *Object         `json:"template,omitempty"`
	Containers json.RawMessage `json:"containers,omitempty"`
	NodeName   string          `json:"nodeName,omitempty"`
}
type Status struct {
	Phase       string `json:"phase,omitempty"`
	ContainerID string `json:"containerID,omitempty"`
}
type Object struct {
	Kind   string `json:"kind,omitempty"`
	Meta   `json:"metadata"`
	Spec   Spec   `json:"spec"`
	Status Status `json:"status"`
}

func ref(kind, ns, name string) Object {
	return Object{Kind: kind, Meta: Meta{Name: name, Namespace: ns}}
}
func (o Object) key() string { return strings.ToLower(o.Kind) + "s/" + o.Namespace + "/" + o.Name }
func (o Object) replicas() int {
	if o.Spec.Replicas == nil {
		return 1
	}
	return *o.Spec.Replicas
}

type Event struct {
	Type   string
	Object Object
}

var journal struct {
	sync.Mutex
	buf  bytes.Buffer
	file *os.File
}

// say records one message between components.
func say(from, to, msg string, o Object) {
	journal.Lock()
	defer journal.Unlock()
	b, _ := json.Marshal(map[string]any{"time": time.Now().UTC(), "from": from, "to": to, "msg": msg, "key": o.key()})
	b = append(b, '\n')
	journal.buf.Write(b)
	if _, err := journal.file.Write(b); err != nil {
		log.Print(err)
	}
}

// Store serialises all access on its own goroutine.
type Store struct {
	ops  chan func()
	data map[string]Object
	rev  int
}

func (s *Store) run() {
	for f := range s.ops {
		f()
	}
}
func (s *Store) write(o Object, del bool) Object {
	verb := "PUT"
	if del {
		verb = "DELETE"
	}
	say("apiserver", "etcd", verb+" /registry/"+o.key(), o)
	done := make(chan Object)
	s.ops <- func() {
		s.rev++
		o.Version = s.rev
		if del {
			delete(s.data, o.key())
		} else {
			s.data[o.key()] = o
		}
		say("etcd", "apiserver", "ok", o)
		done <- o
	}
	return <-done
}

type watcher struct {
	who  string
	want func(Object) bool
	ch   chan Event
}

// API serves reads from a write-through cache.
type API struct {
	sync.Mutex
	store    *Store
	cache    map[string]Object
	watchers []watcher
}

func (a *API) watch(who string, want func(Object) bool) <-chan Event {
	ch := make(chan Event, 4096)
	a.watchers = append(a.watchers, watcher{who, want, ch})
	return ch
}
func (a *API) notify(typ string, o Object) {
	for _, w := range a.watchers {
		if w.want(o) {
			say("apiserver", w.who, "watch "+typ+" "+o.Kind, o)
			w.ch <- Event{typ, o}
		}
	}
}
func reply(who string, code int, o Object) (Object, int) {
	say("apiserver", who, fmt.Sprint(code, " ", http.StatusText(code)), o)
	return o, code
}
func (a *API) create(who string, o Object) (Object, int) {
	say(who, "apiserver", "create "+o.Kind, o)
	a.Lock()
	defer a.Unlock()
	if _, ok := a.cache[o.key()]; ok {
		return reply(who, 409, o)
	}
	if o.Kind == "Pod" {
		o.Status = Status{Phase: "Pending"}
	}
	if bug == "early-ack" {
		go func() {
			a.Lock()
			defer a.Unlock()
			a.cache[o.key()] = a.store.write(o, false)
			a.notify("ADDED", o)
		}()
		a.cache[o.key()] = o
		return reply(who, 201, o)
	}
	o = a.store.write(o, false)
	a.cache[o.key()] = o
	defer a.notify("ADDED", o)
	return reply(who, 201, o)
}
func (a *API) update(who, msg string, r Object, change func(*Object)) (Object, int) {
	say(who, "apiserver", msg, r)
	a.Lock()
	defer a.Unlock()
	o, ok := a.cache[r.key()]
	if !ok {
		return reply(who, 404, r)
	}
	change(&o)
	if bug != "bind-no-write" || who != "scheduler" {
		o = a.store.write(o, false)
	}
	a.cache[o.key()] = o
	defer a.notify("MODIFIED", o)
	return reply(who, 200, o)
}
func (a *API) remove(who string, r Object) (Object, int) {
	say(who, "apiserver", "delete "+r.Kind, r)
	a.Lock()
	defer a.Unlock()
	o, ok := a.cache[r.key()]
	if !ok {
		return reply(who, 404, r)
	}
	a.store.write(o, true)
	delete(a.cache, o.key())
	defer a.notify("DELETED", o)
	return reply(who, 200, o)
}
func (a *API) get(who string, r Object) (Object, int) {
	say(who, "apiserver", "get "+r.Kind, r)
	a.Lock()
	defer a.Unlock()
	if o, ok := a.cache[r.key()]; ok {
		return reply(who, 200, o)
	}
	return reply(who, 404, r)
}
func (a *API) list(who, kind, ns string) []Object {
	r := ref(kind, ns, "")
	say(who, "apiserver", "list "+kind+"s", r)
	a.Lock()
	defer a.Unlock()
	out := []Object{}
	for _, o := range a.cache {
		if o.Kind == kind && (ns == "" || ns == o.Namespace) {
			out = append(out, o)
		}
	}
	sort.Slice(out, func(i, j int) bool { return out[i].Name < out[j].Name })
	reply(who, 200, r)
	return out
}

func manager(a *API, events <-chan Event, deps, sets chan<- Event) {
	tick := time.Tick(2 * time.Second)
	hand := func(e Event) {
		to, ch := "replicaset-controller", sets
		if e.Object.Kind == "Deployment" {
			to, ch = "deployment-controller", deps
		}
		say("controller-manager", to, "reconcile "+e.Object.Kind, e.Object)
		ch <- e
	}
	for {
		select {
		case e := <-events:
			hand(e)
		case <-tick:
			for _, o := range a.list("controller-manager", "ReplicaSet", "") {
				hand(Event{"SYNC", o})
			}
		}
	}
}
func deployments(a *API, events <-chan Event) {
	const me = "deployment-controller"
	for e := range events {
		d := e.Object
		rs := ref("ReplicaSet", d.Namespace, d.Name+"-rs")
		rs.Spec, rs.Owners = d.Spec, []Owner{{d.Kind, d.Name}}
		switch e.Type {
		case "ADDED":
			a.create(me, rs)
		case "MODIFIED":
			a.update(me, "update ReplicaSet", rs, func(o *Object) { o.Spec = d.Spec })
		case "DELETED":
			a.remove(me, rs)
		}
	}
}
func replicaSets(a *API, events <-chan Event) {
	const me = "replicaset-controller"
	n := 0
	for e := range events {
		rs := e.Object
		want, owner := rs.replicas(), Owner{rs.Kind, rs.Name}
		if e.Type == "DELETED" {
			want = 0
		}
		var mine []Object
		for _, p := range a.list(me, "Pod", rs.Namespace) {
			if len(p.Owners) > 0 && p.Owners[0] == owner {
				mine = append(mine, p)
			}
		}
		for i := len(mine); i < want; i++ {
			n++
			p := ref("Pod", rs.Namespace, fmt.Sprintf("%s-%05d", rs.Name, n))
			p.Owners = []Owner{owner}
			if t := rs.Spec.Template; t != nil {
				p.Spec, p.Labels = t.Spec, maps.Clone(t.Labels)
			}
			a.create(me, p)
		}
		for i := want; i < len(mine); i++ {
			a.remove(me, mine[i])
		}
	}
}
func scheduler(a *API, events <-chan Event, nodes []string) {
	n := 0
	for e := range events {
		if e.Type == "DELETED" {
			continue
		}
		p, code := a.get("scheduler", e.Object)
		if code != 200 || p.Spec.NodeName != "" {
			continue
		}
		node := nodes[n%len(nodes)]
		n++
		a.update("scheduler", "bind Pod to "+node, p, func(o *Object) { o.Spec.NodeName = node })
	}
}
func kubelet(a *API, events <-chan Event, node string) {
	me, rt := "kubelet/"+node, "docker/"+node
	docker := func(call, result string, p Object) {
		say(me, rt, call, p)
		time.Sleep(10 * time.Millisecond)
		say(rt, me, result, p)
	}
	running := map[string]bool{}
	for e := range events {
		k := e.Object.key()
		if e.Type == "DELETED" {
			if running[k] {
				docker("stop container", "stopped", e.Object)
			}
			delete(running, k)
			continue
		}
		if running[k] {
			continue
		}
		p, code := a.get(me, e.Object)
		if code != 200 {
			continue
		}
		id := fmt.Sprintf("%08x", p.Version)
		report := func() {
			a.update(me, "update Pod status Running", p, func(o *Object) { o.Status = Status{"Running", id} })
		}
		if bug == "early-status" {
			report()
		}
		docker("create container", "container id "+id, p)
		docker("start container", "running", p)
		running[k] = true
		if bug != "early-status" {
			report()
		}
	}
}

func (a *API) handler(kind string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		id := ref(kind, r.PathValue("ns"), r.PathValue("name"))
		var in Object
		if strings.HasPrefix(r.Method, "P") {
			if err := json.NewDecoder(r.Body).Decode(&in); err != nil || in.replicas() < 0 {
				http.Error(w, "bad body", 400)
				return
			}
		}
		var out any
		code := 200
		switch {
		case r.Method == "GET" && id.Name == "":
			out = map[string]any{"kind": kind + "List", "items": a.list("client", kind, id.Namespace)}
		case r.Method == "GET":
			out, code = a.get("client", id)
		case r.Method == "POST" && in.Name != "":
			in.Kind, in.Namespace = kind, id.Namespace
			out, code = a.create("client", in)
		case r.Method == "DELETE":
			out, code = a.remove("client", id)
		case r.Method == "PATCH" || r.Method == "PUT":
			out, code = a.update("client", "update "+kind, id, func(o *Object) { o.Spec.Replicas = cmp.Or(in.Spec.Replicas, o.Spec.Replicas) })
		default:
			code = 400
		}
		if code >= 400 {
			out = map[string]any{"kind": "Status", "code": code}
		}
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(code)
		json.NewEncoder(w).Encode(out)
	}
}
func main() {
	port := flag.String("port", cmp.Or(os.Getenv("PORT"), "18471"), "port")
	path := flag.String("log", "messages.jsonl", "message log")
	flag.Parse()
	var err error
	if journal.file, err = os.Create(*path); err != nil {
		log.Fatal(err)
	}
	a := &API{store: &Store{ops: make(chan func()), data: map[string]Object{}}, cache: map[string]Object{}}
	go a.store.run()
	deps, sets := make(chan Event, 64), make(chan Event, 64)
	go manager(a, a.watch("controller-manager", func(o Object) bool { return o.Kind != "Pod" }), deps, sets)
	go deployments(a, deps)
	go replicaSets(a, sets)
	nodes := []string{"node-1", "node-2"}
	go scheduler(a, a.watch("scheduler", func(o Object) bool { return o.Kind == "Pod" && o.Spec.NodeName == "" }), nodes)
	for _, n := range nodes {
		go kubelet(a, a.watch("kubelet/"+n, func(o Object) bool { return o.Spec.NodeName == n }), n)
	}
	for kind, base := range map[string]string{"Pod": "/api/v1", "ReplicaSet": "/apis/apps/v1", "Deployment": "/apis/apps/v1"} {
		res, h := "/"+strings.ToLower(kind)+"s", a.handler(kind)
		http.Handle("GET "+base+res, h)
		http.Handle(base+"/namespaces/{ns}"+res, h)
		http.Handle(base+"/namespaces/{ns}"+res+"/{name}", h)
	}
	http.HandleFunc("GET /debug/messages", func(w http.ResponseWriter, _ *http.Request) {
		journal.Lock()
		b := bytes.Clone(journal.buf.Bytes())
		journal.Unlock()
		w.Header().Set("Content-Type", "application/x-ndjson")
		w.Write(b)
	})
	log.Fatal(http.ListenAndServe("127.0.0.1:"+*port, nil))
}

package bikes_test

import (
	"database/sql"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	_ "github.com/lib/pq"
)

const sampleData = `
	DROP TABLE IF EXISTS riders, bikes, rentals;
	CREATE TABLE riders (id text PRIMARY KEY, suspended boolean);
	CREATE TABLE bikes (id text PRIMARY KEY, in_use boolean);
	CREATE TABLE rentals (rider_id text, bike_id text);
	INSERT INTO riders VALUES ('r1', false), ('r2', true);
	INSERT INTO bikes VALUES ('1', false), ('2', false), ('3', false), ('4', false), ('5', true);`

func TestRentals(t *testing.T) {
	db, err := sql.Open("postgres", "")
	must(t, err)
	defer db.Close()
	_, err = db.Exec(sampleData)
	must(t, err)
	address := start(t, "rentals", "FLEET_ADDRESS="+start(t, "fleet"))

	var requests sync.WaitGroup
	for _, c := range []struct {
		rider, bike string
		want        int
	}{{"r1", "1", 201}, {"r1", "2", 201}, {"r1", "3", 201}, {"r2", "4", 403}, {"r1", "5", 409}} {
		requests.Go(func() {
			if got, err := rent(address, c.rider, c.bike); got != c.want {
				t.Errorf("rider %s, bike %s: got %d (%v), want %d", c.rider, c.bike, got, err, c.want)
			}
		})
	}
	requests.Wait()
}

func rent(address, rider, bike string) (int, error) {
	request, err := http.NewRequest("POST", "http://"+address+"/bikes/"+bike+"/rentals", nil)
	if err != nil {
		return 0, err
	}
	request.Header.Set("X-Rider", rider)
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return 0, err
	}
	return response.StatusCode, response.Body.Close()
}

// start builds and runs a service, and returns the address that it prints. It inherits the OTEL_* variables.
func start(t *testing.T, name string, env ...string) (address string) {
	binary := filepath.Join(t.TempDir(), name)
	if output, err := exec.Command("go", "build", "-o", binary, "./cmd/"+name).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	service := exec.Command(binary)
	service.Env = append(append(os.Environ(), "OTEL_SERVICE_NAME="+name), env...)
	service.Stderr = os.Stderr
	stdout, err := service.StdoutPipe()
	must(t, err)
	must(t, service.Start())
	t.Cleanup(func() {
		// Unlike Kill, an interrupt lets the service export its last spans.
		must(t, service.Process.Signal(os.Interrupt))
		must(t, service.Wait())
	})
	_, err = fmt.Fscanln(stdout, &address)
	must(t, err)
	return address
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// Mover streams data between a program in the database's Pod and an object store. It compresses, encrypts and
// verifies the data in constant memory, without a copy on disk. A JVM would need
// several times the memory, which the Pod has reserved for the database.
//
// A task is one line of JSON on standard input, where no other process can see its secrets. Standard input then
// stays open. If it closes, the agent has exited, and the mover aborts. Events are lines of JSON on standard
// output, and the last one has "done" or "error". If the first task has an id, further ones may follow: see taskServer.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"
)

// How much the heap may grow before a garbage collection. It is low because the memory is shared with a database.
const garbagePercent = 25

func main() {
	debug.SetGCPercent(garbagePercent)
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM, syscall.SIGINT)
	defer stop()
	reports := newReports(os.Stdout)
	done, err := serve(ctx, bufio.NewReader(os.Stdin), reports)
	if err != nil {
		reports.failed(err)
		stop()
		os.Exit(1)
	}
	reports.done(done)
}

// serve reads the task and runs it, until it ends or standard input is closed.
func serve(ctx context.Context, input *bufio.Reader, reports *reports) (result, error) {
	var task task
	line, err := input.ReadBytes('\n')
	if err != nil {
		return result{}, fmt.Errorf("the task can't be read: %w", err)
	}
	if err := json.Unmarshal(line, &task); err != nil {
		return result{}, fmt.Errorf("the task is invalid: %w", err)
	}
	if task.ID != 0 {
		return result{}, serveMany(ctx, &task, json.NewDecoder(input), reports)
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	go func() {
		// No more input follows. This only waits for EOF.
		_, _ = io.Copy(io.Discard, input)
		cancel(errAbandoned)
	}()
	done, err := task.do(ctx, reports)
	if err != nil && ctx.Err() != nil {
		return result{}, context.Cause(ctx)
	}
	return done, err
}

var errAbandoned = errors.New("the task was aborted, because the agent has exited or cancelled it")

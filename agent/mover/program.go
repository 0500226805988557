package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

const (
	// How much of the end of a program's messages is kept.
	saidBytes = 4 << 10
	// How much is kept of a first error that precedes that end.
	errorBytes = 1 << 10
	// How much of the start of its data is reported.
	headBytes = 64 << 10
	// The grace period between asking a program to exit and killing it.
	grace = 5 * time.Second
)

// program is the process that writes or reads the data. It is empty if the task has none.
type program struct {
	Command     []string          `json:"command"`
	Environment map[string]string `json:"environment"`
	Directory   string            `json:"directory"`
	// Input is the standard input of a program that writes the data. Secrets are passed here.
	Input []byte `json:"input"`
}

// command prepares the program. It is terminated when the context is cancelled or this process exits.
func (p *program) command(ctx context.Context, said *tail) *exec.Cmd {
	command := exec.CommandContext(ctx, p.Command[0], p.Command[1:]...)
	command.Dir = p.Directory
	command.Env = os.Environ()
	for name, value := range p.Environment {
		command.Env = append(command.Env, name+"="+value)
	}
	command.Stderr = said
	// It gets its own process group, so that its children are terminated with it.
	command.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL, Setpgid: true}
	command.Cancel = func() error { return syscall.Kill(-command.Process.Pid, syscall.SIGTERM) }
	command.WaitDelay = grace
	return command
}

// produce runs the program to completion, and passes on its standard output.
func (p *program) produce(ctx context.Context, to io.Writer) (string, error) {
	return p.produceInto(ctx, func(output io.Reader) error {
		_, err := copyWhile(ctx, to, output, make([]byte, copyBytes))
		return err
	})
}

// produceInto runs the program while a function reads its standard output to the end.
func (p *program) produceInto(ctx context.Context, read func(io.Reader) error) (string, error) {
	said := &tail{}
	command := p.command(ctx, said)
	command.Stdin = bytes.NewReader(p.Input)
	output, err := command.StdoutPipe()
	if err != nil {
		return "", err
	}
	enlargePipe(output)
	if err := command.Start(); err != nil {
		return "", err
	}
	// A child of the program may ignore the signal, and keep the pipe open.
	defer context.AfterFunc(ctx, func() { output.Close() })()
	unread := read(output)
	output.Close()
	if err := command.Wait(); err != nil {
		return said.String(), errors.Join(p.explain(err, said), unread)
	}
	return said.String(), unread
}

// enlargePipe saves most context switches between the two ends. The default size works too, so errors are ignored.
func enlargePipe(end any) {
	if file, ok := end.(*os.File); ok {
		if connection, err := file.SyscallConn(); err == nil {
			_ = connection.Control(func(fd uintptr) { _, _ = unix.FcntlInt(fd, unix.F_SETPIPE_SZ, 1<<20) })
		}
	}
}

// consume runs the program to completion with the data as its standard input. If the data can't be read completely,
// the program is killed before it sees EOF, so it never takes partial data for complete. Its output goes to the
// file, or else into its messages.
func (p *program) consume(ctx context.Context, from io.Reader, to *os.File) (string, error) {
	said := &tail{}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	command := p.command(ctx, said)
	command.Stdout = said
	if to != nil {
		command.Stdout = to
	}
	command.Cancel = func() error { return syscall.Kill(-command.Process.Pid, syscall.SIGKILL) }
	input, err := command.StdinPipe()
	if err != nil {
		return "", err
	}
	if err := command.Start(); err != nil {
		return "", err
	}
	enlargePipe(input)
	fed := make(chan error, 1)
	go func() {
		_, err := copyWhile(ctx, input, from, make([]byte, copyBytes))
		switch {
		case err == nil:
			err = input.Close()
		case !errors.Is(err, syscall.EPIPE) && !errors.Is(err, os.ErrClosed):
			cancel(err)
		}
		fed <- err
	}()
	ended := command.Wait()
	if cause := context.Cause(ctx); cause != nil {
		return said.String(), cause
	}
	if ended != nil {
		return said.String(), p.explain(ended, said)
	}
	if err := <-fed; err != nil {
		return said.String(), fmt.Errorf("%s did not read all of the data: %w", p.Command[0], err)
	}
	return said.String(), nil
}

// through is like consume, with a second program that reads the first one's output. This process keeps the pipe
// between them open until the first has succeeded, so the second sees no EOF before that.
func (p *program) through(ctx context.Context, from io.Reader, next *program) (string, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	reads, writes, err := os.Pipe()
	if err != nil {
		return "", err
	}
	defer writes.Close()
	said := &tail{}
	second := next.command(ctx, said)
	second.Stdin, second.Stdout = reads, said
	second.Cancel = func() error { return syscall.Kill(-second.Process.Pid, syscall.SIGKILL) }
	err = second.Start()
	reads.Close()
	if err != nil {
		return "", err
	}
	ended := make(chan error, 1)
	go func() { ended <- second.Wait() }()
	firstSaid, failed := p.consume(ctx, from, writes)
	if failed == nil {
		writes.Close()
		err := <-ended
		return firstSaid + said.String(), next.explain(err, said)
	}
	var itself *failedError
	if errors.As(failed, &itself) {
		// It may have seen only a broken pipe. The other program's error has the cause.
		select {
		case err := <-ended:
			if err != nil {
				return said.String(), next.explain(err, said)
			}
			return firstSaid, failed
		case <-time.After(time.Second):
		}
	}
	cancel()
	<-ended
	return firstSaid, failed
}

func (p *program) explain(err error, said *tail) error {
	var ended *exec.ExitError
	if err == nil || !errors.As(err, &ended) {
		return err
	}
	last := strings.TrimSpace(said.String())
	return &failedError{fmt.Sprintf("%s ended with %s: %s", p.Command[0], ended.ProcessState, last)}
}

// firstError matches the first line that reports an error, and the hint after it.
var firstError = regexp.MustCompile(`(?im)^.*\b(error|fatal|panic)( \d+.*)?:.*(\nhint:.*)?`)

// tail keeps the last bytes that are written to it, and the first error if they lack it. A program may print a long
// statement after its error.
type tail struct {
	cause string
	kept  []byte
}

func (t *tail) Write(data []byte) (int, error) {
	t.kept = append(t.kept, data...)
	if excess := len(t.kept) - saidBytes; excess > 0 {
		if t.cause == "" {
			if at := firstError.FindIndex(t.kept); at != nil && at[0] < excess {
				t.cause = string(t.kept[at[0]:min(at[1], at[0]+errorBytes)]) + "\n...\n"
			}
		}
		t.kept = append(t.kept[:0], t.kept[excess:]...)
	}
	return len(data), nil
}

func (t *tail) String() string { return t.cause + string(t.kept) }

// head keeps the first bytes that are written to it.
type head struct{ kept []byte }

func (h *head) Write(data []byte) (int, error) {
	h.kept = append(h.kept, data[:min(len(data), headBytes-len(h.kept))]...)
	return len(data), nil
}

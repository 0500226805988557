package main

import (
	"fmt"
	"log"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"
)

const (
	firstPause   = 200 * time.Millisecond
	longestPause = 5 * time.Second
	// An agent that exits after running this long is restarted without a backoff.
	healthyAfter = 30 * time.Second
	// Set for an agent that is started while the container is stopping. That agent stops the engine and exits.
	terminating = "UPM_TERMINATING=true"
	// Most of the agent's memory is managed by the JVM. Its native allocations fit into one malloc arena, and more
	// arenas would waste memory. Engines allocate in many threads, so the agent removes the variables that
	// agentOnly lists from the environment of its child processes.
	arenas    = "MALLOC_ARENA_MAX"
	agentOnly = "UPM_AGENT_ONLY"
)

// supervisor is used by a single goroutine, which both starts and reaps children. So no child can be reaped before
// its process id is recorded.
type supervisor struct {
	run     string
	agents  agents
	agent   int // the process id, or 0 if no agent is running
	started time.Time
	pause   time.Duration
	stop    syscall.Signal // the container's stop signal, or 0 before it arrives
}

// agents chooses which agent to run.
type agents interface {
	// next returns the command, and additional environment variables.
	next() (command, environment []string, err error)
	// onTrial reports whether the running agent is a new version that has not been healthy yet.
	onTrial() bool
	// check checks whether that agent has become healthy.
	check()
	// ended handles the agent's exit, and reports whether to start the next one without a backoff.
	ended(code int) bool
}

// fixed always runs the same command.
type fixed []string

func (f fixed) next() (command, environment []string, err error) { return f, nil, nil }
func (f fixed) onTrial() bool                                    { return false }
func (f fixed) check()                                           {}
func (f fixed) ended(int) bool                                   { return false }

// supervise keeps the agent running until the container is asked to stop and the agent has exited.
func supervise(run string, agents agents) (int, error) {
	log.SetFlags(log.LstdFlags | log.LUTC | log.Lmicroseconds)
	log.SetPrefix("launcher: ")
	if err := prepare(run); err != nil {
		return 1, err
	}
	// Orphans are then reparented to this process even if it isn't PID 1, as in a shared process namespace.
	if err := becomeSubreaper(); err != nil {
		return 1, fmt.Errorf("can't become the child subreaper: %w", err)
	}
	children := make(chan os.Signal, 1)
	signal.Notify(children, syscall.SIGCHLD)
	stops := make(chan os.Signal, 2)
	signal.Notify(stops, syscall.SIGTERM, syscall.SIGINT)

	s := &supervisor{run: run, agents: agents}
	again, trial := time.NewTimer(0), time.NewTimer(0)
	trial.Stop()
	for {
		select {
		case <-again.C:
			if !s.start() {
				if s.stop != 0 {
					return 1, nil
				}
				again.Reset(s.nextPause())
			} else if s.agents.onTrial() {
				trial.Reset(treeTrial)
			}
		case <-trial.C:
			s.agents.check()
			if s.agents.onTrial() && s.agent != 0 {
				log.Printf("the agent is not healthy after %s", treeTrial)
				_ = syscall.Kill(s.agent, syscall.SIGKILL)
			}
		case got := <-stops:
			if s.stop == 0 {
				s.stop = got.(syscall.Signal)
				if s.agent != 0 {
					_ = syscall.Kill(s.agent, s.stop)
				} else {
					again.Reset(0)
				}
			}
		case <-children:
			code, ended := s.reap()
			if !ended {
				continue
			}
			// A failed agent may have left the engine running. Another agent can still shut it down cleanly.
			if s.stop != 0 && (code == 0 || !hasChildren()) {
				return code, nil
			}
			trial.Stop()
			pause := time.Duration(0)
			if !s.agents.ended(code) {
				pause = s.nextPause()
			}
			log.Printf("the agent ended (%d), starting it again in %s", code, pause)
			again.Reset(pause)
		}
	}
}

// prepare empties the run directory. It survives a container restart, and its files then refer to processes that
// are gone.
func prepare(run string) error {
	if err := os.MkdirAll(run, 0o750); err != nil {
		return err
	}
	const lockName = "launcher.lock"
	lock, err := syscall.Open(filepath.Join(run, lockName), syscall.O_CREAT|syscall.O_RDWR|syscall.O_CLOEXEC, 0o600)
	if err != nil {
		return fmt.Errorf("open %s in %s: %w", lockName, run, err)
	}
	// The lock is held until this process exits.
	if err := syscall.Flock(lock, syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		return fmt.Errorf("another launcher uses %s", run)
	}
	entries, err := os.ReadDir(run)
	if err != nil {
		return err
	}
	for _, entry := range entries {
		if entry.Name() != lockName {
			if err := os.RemoveAll(filepath.Join(run, entry.Name())); err != nil {
				return err
			}
		}
	}
	return os.Mkdir(exits(run), 0o750)
}

// start runs the agent in its own session, so that its leftover processes can be distinguished from engines and
// their children.
func (s *supervisor) start() bool {
	command, added, err := s.agents.next()
	if err != nil {
		log.Print(err)
		return false
	}
	program, err := exec.LookPath(command[0])
	if err != nil {
		log.Print(err)
		return false
	}
	environment := append(os.Environ(), added...)
	if _, set := os.LookupEnv(arenas); !set {
		environment = append(environment, arenas+"=1", agentOnly+"="+arenas)
	}
	if s.stop != 0 {
		environment = append(environment, terminating)
	}
	pid, err := syscall.ForkExec(program, command, &syscall.ProcAttr{
		Env:   environment,
		Files: []uintptr{0, 1, 2},
		Sys:   &syscall.SysProcAttr{Setsid: true},
	})
	if err != nil {
		log.Printf("%s can't be run: %v", program, err)
		return false
	}
	s.agent, s.started = pid, time.Now()
	return true
}

// nextPause returns the restart backoff. It is zero after the first failure in a while, and then doubles.
func (s *supervisor) nextPause() time.Duration {
	pause := s.pause
	switch {
	case time.Since(s.started) > healthyAfter:
		pause, s.pause = 0, firstPause
	case pause == 0:
		s.pause = firstPause
	default:
		s.pause = min(2*pause, longestPause)
	}
	return pause
}

// reap reaps every child that has exited. It returns whether the agent was among them, and its exit code.
func (s *supervisor) reap() (code int, ended bool) {
	for {
		pid, exit, found := nextEnded()
		if !found {
			return code, ended
		}
		if pid == s.agent {
			// The dead agent's child processes must not run concurrently with the next agent.
			killSession(pid)
			s.agent, code, ended = 0, exit, true
		} else if err := recordExit(s.run, pid, exit); err != nil {
			log.Printf("exit code of process %d is lost: %v", pid, err)
		}
		reapChild(pid)
	}
}

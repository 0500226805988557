package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
)

// execCommand is the internal verb with which detach runs this program again. That process then execs the detached
// program.
const execCommand = "become"

// failurePipe is the file descriptor on which that process reports a failed exec.
const failurePipe = 3

// detach starts a program that survives the caller's exit and the closing of the caller's pipes. The program gets
// its own session, and this process's standard output as both of its outputs. detach returns once the program runs.
// This process then exits, so the program is reparented to the supervisor.
func detach(record string, command []string) (int, error) {
	reader, writer, err := os.Pipe()
	if err != nil {
		return 1, err
	}
	null, err := os.Open(os.DevNull)
	if err != nil {
		return 1, err
	}
	arguments := append([]string{os.Args[0], execCommand, "--record", record, "--"}, command...)
	pid, err := syscall.ForkExec("/proc/self/exe", arguments, &syscall.ProcAttr{
		Env:   os.Environ(),
		Files: []uintptr{null.Fd(), 1, 1, writer.Fd()},
		Sys:   &syscall.SysProcAttr{Setsid: true},
	})
	writer.Close()
	if err != nil {
		return 1, err
	}
	failure, err := io.ReadAll(reader)
	if err != nil {
		return 1, err
	}
	if len(failure) > 0 {
		reapChild(pid)
		return 1, errors.New(string(failure))
	}
	return 0, nil
}

// execProgram writes the process record and then execs the program, so that no engine ever runs without a record.
// It returns only on failure.
func execProgram(record string, command []string) error {
	closeOthersOnExec(failurePipe)
	exit := exitOf(runDirectory(), os.Getpid())
	err := replaceProcess(record, exit, command)
	_ = os.Remove(record)
	_ = os.Remove(exit)
	fmt.Fprint(os.NewFile(failurePipe, "failure"), err)
	return nil
}

func replaceProcess(record, exit string, command []string) error {
	program, err := exec.LookPath(command[0])
	if err != nil {
		return err
	}
	ticks, err := startTicks("self")
	if err != nil {
		return err
	}
	// An empty file asks the supervisor to save the exit code. It saves none for other orphans.
	if err := os.WriteFile(exit, nil, 0o640); err != nil {
		return err
	}
	if err := writeAtomically(record, fmt.Sprintf("%d %d\n", os.Getpid(), ticks)); err != nil {
		return err
	}
	return fmt.Errorf("%s can't be run: %w", program, syscall.Exec(program, command, os.Environ()))
}

func exits(run string) string { return filepath.Join(run, "exits") }

func exitOf(run string, pid int) string { return filepath.Join(exits(run), strconv.Itoa(pid)) }

// recordExit saves the exit code of a process that detach started.
func recordExit(run string, pid, code int) error {
	file := exitOf(run, pid)
	if _, err := os.Stat(file); errors.Is(err, os.ErrNotExist) {
		return nil
	}
	return writeAtomically(file, strconv.Itoa(code)+"\n")
}

func writeAtomically(file, text string) error {
	temporary := file + ".new"
	if err := os.WriteFile(temporary, []byte(text), 0o640); err != nil {
		return err
	}
	return os.Rename(temporary, file)
}

// startTicks returns a process's start time in clock ticks since boot. With the process id, it identifies the
// process even if the id is reused.
func startTicks(pid string) (uint64, error) {
	fields, err := statFields(pid)
	if err != nil {
		return 0, err
	}
	return strconv.ParseUint(fields[startField], 10, 64)
}

// These are indexes of the fields after the program's name in /proc/<pid>/stat. See proc(5).
const (
	stateField   = 0
	sessionField = 3
	startField   = 19
)

func statFields(pid string) ([]string, error) {
	stat, err := os.ReadFile("/proc/" + pid + "/stat")
	if err != nil {
		return nil, err
	}
	// The name is in parentheses, and may contain any character.
	text := string(stat)
	fields := strings.Fields(text[strings.LastIndexByte(text, ')')+1:])
	if len(fields) <= startField {
		return nil, fmt.Errorf("/proc/%s/stat is too short", pid)
	}
	return fields, nil
}

package main

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"syscall"
)

// printActivity copies the agent's answer to the standard output. It avoids the package net, which would enlarge every Pod's first process.
func printActivity(directory string) (int, error) {
	descriptor, err := syscall.Socket(syscall.AF_UNIX, syscall.SOCK_STREAM, 0)
	if err != nil {
		return 1, err
	}
	path := filepath.Join(directory, "activity.sock")
	socket := os.NewFile(uintptr(descriptor), path)
	defer socket.Close()
	if err := syscall.Connect(descriptor, &syscall.SockaddrUnix{Name: path}); err != nil {
		return 1, fmt.Errorf("the agent doesn't answer: %w", err)
	}
	if _, err := io.Copy(os.Stdout, socket); err != nil {
		return 1, err
	}
	return 0, nil
}

package main

import (
	"errors"
	"os"
	"strconv"
	"syscall"
)

// discard frees the disk space of a file's first bytes, while another process appends to it. The later bytes keep
// their offsets. A file system without holes has to drop the whole content instead.
func discard(path, bytes string) (int, error) {
	length, err := strconv.ParseInt(bytes, 10, 64)
	if err != nil {
		return 2, err
	}
	file, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return 1, err
	}
	defer file.Close()
	const keepSize, punchHole = 1, 2
	err = syscall.Fallocate(int(file.Fd()), keepSize|punchHole, 0, length)
	if errors.Is(err, errors.ErrUnsupported) {
		err = file.Truncate(0)
	}
	if err != nil {
		return 1, err
	}
	return 0, nil
}

package main

import (
	"archive/tar"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"golang.org/x/sys/unix"
)

// The size of the buffer for copying a file.
const copyBytes = 256 << 10

// directory is a file tree that is stored as one tar stream, or extracted from one. It may contain directories and
// regular files, with their modes. Anything else is rejected in both directions.
type directory string

// pack writes the tar stream, sorted by name.
func (d directory) pack(ctx context.Context, to io.Writer) error {
	stream, buffer := tar.NewWriter(to), make([]byte, copyBytes)
	err := d.walk(ctx, func(root *os.Root, name string, info fs.FileInfo) error {
		header := &tar.Header{Format: tar.FormatPAX, Name: name, Mode: int64(info.Mode().Perm()), ModTime: info.ModTime()}
		if info.IsDir() {
			header.Typeflag, header.Name = tar.TypeDir, name+"/"
			return stream.WriteHeader(header)
		}
		header.Typeflag, header.Size = tar.TypeReg, info.Size()
		if err := stream.WriteHeader(header); err != nil {
			return err
		}
		return packFile(ctx, root, name, stream, buffer)
	})
	if err != nil {
		return err
	}
	return stream.Close()
}

// packFile copies a file's content. The tar writer fails if the size has changed since the header was written.
func packFile(ctx context.Context, root *os.Root, name string, stream *tar.Writer, buffer []byte) error {
	file, err := root.Open(name)
	if err != nil {
		return err
	}
	defer file.Close()
	if _, err := copyWhile(ctx, stream, file, buffer); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return stream.Flush()
}

// walk visits all entries, each directory before its contents.
func (d directory) walk(ctx context.Context, visit func(*os.Root, string, fs.FileInfo) error) error {
	root, err := os.OpenRoot(string(d))
	if err != nil {
		return err
	}
	defer root.Close()
	return fs.WalkDir(root.FS(), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		if !entry.IsDir() && !entry.Type().IsRegular() {
			return &failedError{fmt.Sprintf("%s is neither a file nor a directory", filepath.Join(string(d), name))}
		}
		info, err := entry.Info()
		if err != nil {
			return err
		}
		return visit(root, name, info)
	})
}

// unpack extracts a stream, and reads it to its end. The directory must exist and be empty, and nothing is written
// outside it. After a failure, the files written so far remain.
func (d directory) unpack(ctx context.Context, from io.Reader, where string) error {
	root, err := os.OpenRoot(string(d))
	if err != nil {
		return err
	}
	defer root.Close()
	if err := d.checkEmpty(root); err != nil {
		return err
	}
	u := &unpacking{ctx, root, tar.NewReader(from), make([]byte, copyBytes), where}
	if err := u.all(); err != nil {
		return err
	}
	// The checksum is verified only at the end of the stream.
	_, err = copyWhile(ctx, io.Discard, from, u.buffer)
	return err
}

func (d directory) checkEmpty(root *os.Root) error {
	found, err := fs.ReadDir(root.FS(), ".")
	if err == nil && len(found) > 0 {
		return &failedError{fmt.Sprintf("%s is not empty: it contains %s", d, found[0].Name())}
	}
	return err
}

// unpacking is the state of one extraction.
type unpacking struct {
	ctx    context.Context
	root   *os.Root
	stream *tar.Reader
	buffer []byte
	where  string
}

func (u *unpacking) all() error {
	for {
		header, err := u.stream.Next()
		if err == io.EOF {
			return nil
		}
		if err == nil {
			err = u.one(header)
		}
		if errors.Is(err, tar.ErrHeader) || errors.Is(err, io.ErrUnexpectedEOF) {
			return u.damaged(err.Error())
		}
		if err != nil {
			return err
		}
	}
}

func (u *unpacking) one(header *tar.Header) error {
	name := strings.TrimPrefix(strings.TrimSuffix(header.Name, "/"), "./")
	if !filepath.IsLocal(name) || name != path.Clean(name) || name == "." {
		return u.damaged(fmt.Sprintf("%q is not a path inside the directory", header.Name))
	}
	mode := fs.FileMode(header.Mode) & fs.ModePerm
	switch header.Typeflag {
	case tar.TypeDir:
		// The owner needs write permission during the extraction.
		if err := u.root.Mkdir(name, mode|0o700); err != nil {
			return err
		}
		return u.root.Chmod(name, mode|0o700)
	case tar.TypeReg:
		return u.file(name, mode)
	default:
		return u.damaged(fmt.Sprintf("%q is neither a file nor a directory", header.Name))
	}
}

func (u *unpacking) file(name string, mode fs.FileMode) error {
	file, err := u.root.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	if _, err := copyWhile(u.ctx, &eagerFile{file: file}, u.stream, u.buffer); err != nil {
		file.Close()
		return err
	}
	// Set the mode explicitly, regardless of the umask.
	return errors.Join(file.Chmod(mode), file.Close())
}

// eagerFile has the kernel write the data to disk while more arrive, so that the caller's final fsync is short.
type eagerFile struct {
	file             *os.File
	written, started int64
}

func (f *eagerFile) Write(data []byte) (int, error) {
	n, err := f.file.Write(data)
	if f.written += int64(n); f.written-f.started >= partBytes {
		// This is only a hint. The fsync reports errors.
		_ = unix.SyncFileRange(int(f.file.Fd()), f.started, f.written-f.started, unix.SYNC_FILE_RANGE_WRITE)
		f.started = f.written
	}
	return n, err
}

// damaged returns the error for a stream that pack can't have written.
func (u *unpacking) damaged(why string) error {
	return &damagedError{u.where + " is damaged: " + why}
}

// copyWhile copies until the end of the input, or until the context is cancelled.
func copyWhile(ctx context.Context, to io.Writer, from io.Reader, buffer []byte) (int64, error) {
	return io.CopyBuffer(struct{ io.Writer }{to}, &wanted{ctx, from}, buffer)
}

// wanted is a reader that fails once its context is cancelled.
type wanted struct {
	ctx  context.Context
	from io.Reader
}

func (w *wanted) Read(into []byte) (int, error) {
	if w.ctx.Err() != nil {
		return 0, context.Cause(w.ctx)
	}
	return w.from.Read(into)
}

// Package sqlite3 replaces a dependency of Dex's SQL storage, which the tests don't use. The real package needs a C compiler.
package sqlite3

const ErrConstraintPrimaryKey = 1555

type Error struct{ ExtendedCode int }

func (Error) Error() string { return "this build of Dex doesn't support SQLite" }

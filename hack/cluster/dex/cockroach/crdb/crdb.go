// Package crdb replaces a dependency of Dex's SQL storage, which the tests don't use. No released version has this signature.
package crdb

import (
	"database/sql"
	"errors"
)

func ExecuteTx(*sql.DB, func(*sql.Tx) error) error {
	return errors.New("this build of Dex doesn't support CockroachDB")
}

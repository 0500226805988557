"""A Django application whose tests run in two databases at once."""

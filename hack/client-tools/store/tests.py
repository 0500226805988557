from django.contrib.contenttypes.models import ContentType
from django.db import connection
from django.test import TestCase


class MigratedTest(TestCase):
    def test_a_clone_has_the_migrated_rows(self):
        self.assertRegex(connection.settings_dict["NAME"], r"^test_.*_[12]$")
        self.assertTrue(ContentType.objects.exists())


class ExtensionTest(TestCase):
    def test_the_extension_is_usable(self):
        if connection.vendor != "postgresql":
            self.skipTest("Only PostgreSQL has extensions.")
        with connection.cursor() as cursor:
            cursor.execute("CREATE EXTENSION IF NOT EXISTS vector")
            cursor.execute("SELECT '[0,3]'::vector <-> '[4,0]'")
            self.assertEqual(cursor.fetchone(), (5,))

import json
import os

import pymysql

pymysql.install_as_MySQLdb()

DATABASES = {"default": json.loads(os.environ["DATABASE"])}
INSTALLED_APPS = ["django.contrib.contenttypes"]

# The manual as a site. Run hack/site/mkdocs build, or serve. The navigation comes from docs/README.md.
site_name: UPM
site_dir: target/site
repo_url: !ENV UPM_REPOSITORY_URL
use_directory_urls: false
strict: true
hooks: [hack/site/hooks.py]
extra_css: [assets/manual.css]

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

theme:
  name: material
  font: false
  features: [content.code.copy, navigation.sections, navigation.tabs, search.highlight]
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default}
    - {media: "(prefers-color-scheme: dark)", scheme: slate}

plugins:
  - search:
      # A field's own name finds its whole path, such as spec.backup.keepFor. Versions stay whole.
      separator: '[\s\-,:=/]+|\.(?!\d)'

markdown_extensions:
  - sane_lists
  - toc:
      permalink: true
      # The same anchors as on GitHub.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
  - pymdownx.highlight:
      pygments_lang_class: true
      extend_pygments_lang: [{name: yml, lang: yaml}]
  - pymdownx.superfences:
      custom_fences:
        - name: mermaid
          class: mermaid
          format: !!python/name:pymdownx.superfences.fence_code_format

samsa_qt_library(models_inventory
  OPERATIONS list_changes.cpp undo_change.cpp
  SOURCES change_finder.cpp change_store.cpp change_words.cpp cluster_keys.cpp compare.cpp group_changes.cpp
          inventory.cpp inventory_store.cpp own_changes.cpp reading.cpp
  LINKS models_base models_client models_operations models_timeline Qt6::Core
  PRIVATE_LINKS models_access models_audit models_changes models_localcluster models_maintenance models_providers
                models_series models_store models_topics models_wire)
samsa_warm(models_inventory)

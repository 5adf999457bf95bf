samsa_qt_library(models_store SOURCES backup_notes.cpp database.cpp database_file.cpp migrations.cpp stored_wording.cpp peek.cpp history_schema.cpp
          recovery.cpp recovery_report.cpp salvage.cpp spare_copy.cpp state_paths.cpp statement.cpp
  LINKS models_base Qt6::Core PRIVATE_LINKS broker_base fmt::fmt PkgConfig::SQLITE Threads::Threads)

find_package(OpenSSL 3.0 REQUIRED)
samsa_test(models_changes_test LABEL unit
  SOURCES change_service_test.cpp command_notes_test.cpp pipeline_test.cpp principal_test.cpp
  LIBS models_access models_changes models_groups models_localcluster models_registry models_replay models_topics
    OpenSSL::Crypto)

samsa_test(models_review_test LABEL unit
  SOURCES
    access_test.cpp
    availability_test.cpp
    consumers_test.cpp
    facts_builder.cpp
    review_log_test.cpp
    review_test.cpp
  LIBS models_review models_access models_changes models_groups models_maintenance models_topics)

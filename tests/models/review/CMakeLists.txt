samsa_test(models_review_test LABEL unit
  SOURCES
    facts_builder.cpp
    review_test.cpp
  LIBS models_review models_access models_changes models_groups models_maintenance models_topics)

samsa_test(models_sql_test LABEL unit SOURCES dialect_test.cpp LIBS models_sql PkgConfig::SQLITE)

pkg_check_modules(SQLITE REQUIRED IMPORTED_TARGET sqlite3)
samsa_test(models_sql_test LABEL unit SOURCES dialect_test.cpp typing_test.cpp LIBS models_sql PkgConfig::SQLITE)

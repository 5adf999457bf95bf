samsa_qt_library(models_alerts
  SOURCES alert.cpp alert_rows.cpp alert_store.cpp backup_checks.cpp broker_checks.cpp event.cpp group_reading.cpp history.cpp monitor.cpp payload.cpp
          problem_reading.cpp reading.cpp rule.cpp state_report.cpp topic_reading.cpp watched_rule.cpp webhook_sender.cpp
    alert_wording.cpp connect_checks.cpp connect_checks.h
  LINKS models_base models_session models_store models_problems models_timeline models_wire models_connect
  PRIVATE_LINKS models_diagnosis models_http)
# Separate, because monitoring itself needs no keychain.
samsa_qt_library(models_alerts_secrets
  OPERATIONS list_alerts.cpp alter_rules.cpp silence_rules.cpp set_webhook.cpp
  SOURCES alert_operations.cpp saved_webhook.cpp
  LINKS models_alerts models_operations models_secrets)
samsa_cold(models_alerts models_alerts_secrets)

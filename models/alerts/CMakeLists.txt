samsa_qt_library(models_alerts
  SOURCES alert_rows.cpp alert_store.cpp announcements.cpp event.cpp history.cpp matching.cpp monitor.cpp payload.cpp
    rule.cpp rule_duration.cpp state_report.cpp stored_event.cpp watched_rule.cpp webhook_sender.cpp
  LINKS models_base models_session models_store models_problems models_timeline
  PRIVATE_LINKS models_connect models_diagnosis models_http models_wire)
# Separate, because monitoring itself needs no keychain.
samsa_qt_library(models_alerts_secrets
  OPERATIONS list_alerts.cpp alter_rules.cpp mute_rules.cpp set_webhook.cpp
  SOURCES alert_operations.cpp saved_webhook.cpp
  LINKS models_alerts models_operations models_secrets)
samsa_cold(models_alerts models_alerts_secrets)

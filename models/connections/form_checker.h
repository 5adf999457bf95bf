#pragma once
// Inside connection_form.h: collects the settings and the problems of a form.

#include "models/connections/connection_form.h"
#include "models/connections/text.h"

#include <QFileInfo>

namespace models::connections {

class FormChecker {
public:
    FormChecker(FormResult& result, const QStringList& kept)
        : m_result(result)
        , m_kept(kept) {}
    void set(const char* name, const QString& value) {
        if (!value.isEmpty())
            m_result.config.set(QLatin1String(name), value);
    }
    void want(const QString& value, const QString& field, const QString& text) {
        if (value.trimmed().isEmpty())
            problem(field, text);
    }
    void wantSecret(const QString& value, const char* name, const QString& field, const QString& text) {
        if (value.isEmpty() && !m_kept.contains(QLatin1String(name)))
            problem(field, text);
    }
    void problem(const QString& field, const QString& text) { m_result.problems.append({field, text}); }
    void pem(const Pem& pem, const char* textName, const char* pathName, const QString& field) {
        if (!pem.text.isEmpty()) {
            if (describePem(pem.text).isEmpty())
                problem(field, Text::tr("This is not PEM, which starts with -----BEGIN."));
            set(textName, pem.text);
        } else if (!pem.path.isEmpty()) {
            if (!QFileInfo(pem.path).isReadable())
                problem(field, Text::tr("Cannot read the file %1").arg(pem.path));
            set(pathName, pem.path);
        }
    }

private:
    FormResult& m_result;
    const QStringList& m_kept;
};

/// Writes the form's route into the settings.
void applyRoute(const ConnectionForm& form, FormChecker& check);
/// Moves the route's settings from `rest` into the form.
void extractRoute(client::ClientConfig& rest, ConnectionForm& form);

} // namespace models::connections

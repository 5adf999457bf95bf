#pragma once
// Keyboards and files spell a letter such as "ä" with one code point or with two. Both must open the same secret.

#include <QStringList>

namespace models::secrets {

/// The form from which a new key is derived: NFC, as RFC 8265 asks.
inline QString normalForm(const QString& password) {
    return password.normalized(QString::NormalizationForm_C);
}

/// The forms from which an existing key may have been derived. Earlier releases used the password as it was typed.
inline QStringList possibleForms(const QString& password) {
    QStringList forms{normalForm(password), password, password.normalized(QString::NormalizationForm_D)};
    forms.removeDuplicates();
    return forms;
}

} // namespace models::secrets

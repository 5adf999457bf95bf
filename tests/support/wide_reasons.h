#pragma once
// A second language for reasons that needs no catalog.

#include "models/base/language.h"

#include <QCoreApplication>

namespace tests {

/// While it exists, the texts of Reason and Attempt have only full-width characters, so no English word is found in
/// them. Their arguments stay as they are.
class WideReasons : public QTranslator {
public:
    WideReasons() { QCoreApplication::installTranslator(this); }
    ~WideReasons() override { QCoreApplication::removeTranslator(this); }
    [[nodiscard]] bool isEmpty() const override { return false; }
    QString translate(const char* context, const char* source, const char* /*note*/, int /*n*/) const override {
        const bool isReason = qstrcmp(context, "models::Reason") == 0 || qstrcmp(context, "models::Attempt") == 0;
        return isReason && !models::language::InEnglish::isActive() ? wide(QString::fromUtf8(source)) : QString();
    }

    static QString wide(QString text) {
        for (qsizetype i = 0; i < text.size(); ++i) {
            if (text[i] == u'%')
                ++i;
            else if (text[i] >= u' ' && text[i] <= u'~')
                text[i] = QChar(text[i] == u' ' ? 0x3000 : text[i].unicode() + 0xFEE0);
        }
        return text;
    }

private:
    models::language::Translation m_foreign{QStringLiteral("de")}; ///< It makes isTranslated() true.
};

} // namespace tests

#pragma once
// The language in which tr() answers. No behaviour may depend on it: see translations/README.md.

#include <QLocale>
#include <QStringList>
#include <QTranslator>

namespace models::language {

/// Returns "en", "de" or "zh_CN": the first of the user's languages, such as "de-AT" or "zh-Hans", that Samsa speaks.
QString closestTo(const QStringList& wanted);

/// Translates Samsa's texts and Qt's own for as long as it exists. A text without a translation stays English.
/// The program must have called Q_INIT_RESOURCE(samsa_translations).
class Translation : public QTranslator {
public:
    explicit Translation(const QString& code);
    ~Translation() override;
    [[nodiscard]] bool isEmpty() const override { return false; }
    QString translate(const char* context, const char* source, const char* note, int n) const override;

private:
    QTranslator m_own;
    QTranslator m_qt;
    QTranslator m_english; ///< It has only plurals.
    bool m_isForeign;
};

/// The English texts that tr() has translated into this short text so far. It lets a search find a label by its
/// English name. Any thread.
QStringList englishOf(const QString& translated);

/// For commands: numbers, dates and the system's error messages are English whatever the locale is. Call it once the
/// QCoreApplication exists, because that applies the locale.
void ignoreSystemLocale();

/// Whether tr() answers in another language than English on this thread now.
bool isTranslated();

/// Whether texts or numbers that are made on this thread now may differ from those of a command.
bool differsFromEnglish();

/// While it exists, tr() and the functions of format.h answer in English on this thread. It is for text that is stored
/// or compared, and that other code has already worded.
class InEnglish {
public:
    InEnglish();
    ~InEnglish();
    InEnglish(const InEnglish&) = delete;
    InEnglish& operator=(const InEnglish&) = delete;
    static bool isActive();
};

} // namespace models::language

#include "models/base/language.h"

#include <QCoreApplication>
#include <QLibraryInfo>
#include <QMultiHash>
#include <atomic>
#include <clocale>
#include <mutex>

namespace models::language {
namespace {

using namespace Qt::StringLiterals;

/// lupdate guesses the context of some tr() calls wrongly, so translations/catalog.py also files each text here.
constexpr const char* kAnyContext = "*";

std::atomic<int> foreignTranslations = 0;
thread_local int englishScopes = 0;

constexpr qsizetype kLabelMax = 48;
std::mutex labelsMutex;
QMultiHash<QString, QByteArray> labels; ///< From a translation to its sources.

void rememberLabel(const QString& translated, const char* source) {
    if (translated.size() > kLabelMax)
        return;
    const std::scoped_lock lock(labelsMutex);
    if (!labels.contains(translated, QByteArray::fromRawData(source, qstrlen(source))))
        labels.insert(translated, source);
}

QString lookUp(const QTranslator& catalog, const char* context, const char* source, const char* note, int n) {
    const QString text = catalog.translate(context, source, note, n);
    // Qt parses shortcuts by these names, so the key "Delete" must not get the translation of the button.
    const bool namesKey = qstrcmp(context, "QShortcut") == 0;
    return text.isEmpty() && !namesKey ? catalog.translate(kAnyContext, source, note, n) : text;
}

} // namespace

QString closestTo(const QStringList& wanted) {
    bool readsTraditional = false;
    for (const QString& tag : wanted) {
        const QLocale locale(tag);
        if (locale.language() == QLocale::English)
            break;
        if (locale.language() == QLocale::German)
            return u"de"_s;
        if (locale.language() != QLocale::Chinese)
            continue;
        // Newer versions of Qt add a plain "zh" after "zh-TW".
        if (locale.script() == QLocale::SimplifiedHanScript && !(readsTraditional && tag == u"zh"))
            return u"zh_CN"_s;
        readsTraditional = true;
    }
    return u"en"_s;
}

Translation::Translation(const QString& code)
    : m_isForeign(code != u"en") {
    // A catalog that is missing stays empty, and its texts stay English.
    (void)m_english.load(u":/samsa/translations/samsa_en.qm"_s);
    if (m_isForeign) {
        (void)m_own.load(u":/samsa/translations/samsa_%1.qm"_s.arg(code));
        (void)m_qt.load(u"qtbase_%1.qm"_s.arg(code), QLibraryInfo::path(QLibraryInfo::TranslationsPath));
        ++foreignTranslations;
    }
    QCoreApplication::installTranslator(this);
}

Translation::~Translation() {
    QCoreApplication::removeTranslator(this); // Other threads must not reach the catalogs while they are destroyed.
    if (m_isForeign)
        --foreignTranslations;
}

QString Translation::translate(const char* context, const char* source, const char* note, int n) const {
    if (m_isForeign && !InEnglish::isActive()) {
        QString text = m_qt.translate(context, source, note, n);
        if (text.isEmpty())
            text = lookUp(m_own, context, source, note, n);
        if (!text.isEmpty()) {
            rememberLabel(text, source);
            return text;
        }
    }
    if (n < 0)
        return {};
    QString text = lookUp(m_english, context, source, note, n);
    if (InEnglish::isActive()) // Qt would write the number in the default locale.
        text.replace(u"%Ln"_s, QLocale(QLocale::English).toString(n));
    return text;
}

QStringList englishOf(const QString& translated) {
    const std::scoped_lock lock(labelsMutex);
    QStringList sources;
    for (const QByteArray& source : labels.values(translated))
        sources.append(QString::fromUtf8(source));
    return sources;
}

void ignoreSystemLocale() {
#ifdef LC_MESSAGES
    std::setlocale(LC_MESSAGES, "C");
#endif
    std::setlocale(LC_NUMERIC, "C");
    QLocale::setDefault(QLocale(QLocale::English));
}

bool isTranslated() {
    return foreignTranslations > 0 && !InEnglish::isActive();
}

bool differsFromEnglish() {
    const QLocale locale;
    return !InEnglish::isActive() && (foreignTranslations > 0 || locale.decimalPoint() != u"." ||
                                      (locale.language() != QLocale::English && locale.language() != QLocale::C));
}

InEnglish::InEnglish() {
    ++englishScopes;
}

InEnglish::~InEnglish() {
    --englishScopes;
}

bool InEnglish::isActive() {
    return englishScopes > 0;
}

} // namespace models::language

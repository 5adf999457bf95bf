#pragma once

#include <QRegularExpression>
#include <QTranslator>

namespace tests {

using namespace Qt::StringLiterals;

/// English 40 % longer, as German or Finnish would be. Keys stay keys.
class LongEnglish : public QTranslator {
public:
    explicit LongEnglish(const QTranslator* english)
        : m_english(english) {}
    bool isEmpty() const override { return false; }
    QString translate(const char* context, const char* source, const char* note, int n) const override {
        QString text = m_english->translate(context, source, note, n);
        if (text.isEmpty())
            text = QString::fromUtf8(source);
        static const QRegularExpression key(
            u"^((Ctrl|Shift|Alt|Meta)[+ ].*|F\\d+|Esc|Enter|Tab|Menu|Del|[\\d,]+|.{0,1})$"_s);
        if (key.match(text).hasMatch())
            return text;
        static const QString more = u" Wörter Żółć more text and yet more of it"_s.repeated(20);
        return text + more.left(std::max<qsizetype>(2, text.size() * 2 / 5));
    }

private:
    const QTranslator* m_english;
};

} // namespace tests

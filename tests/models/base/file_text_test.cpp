#include "models/base/file_text.h"
#include "models/base/text_conversion.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;

class FileTextTest : public QObject {
    Q_OBJECT

    static QByteArray written(const QString& text, const char* encoding) {
        return QByteArray::fromStdString(models::convertText(text.toStdString(), "UTF-8", encoding).value());
    }
    /// The text, or the error.
    static QString decoded(const QByteArray& bytes, const std::optional<QString>& encoding = {}) {
        const auto text = models::decodeFile(bytes, u"a.csv"_s, encoding);
        return text ? *text : text.error().toString();
    }

private slots:
    void aByteOrderMarkDecides() {
        const QString text = u"id;name\r\n1;Jörg 😀\r\n"_s;
        QCOMPARE(decoded(text.toUtf8()), text);
        QCOMPARE(decoded({}), QString());
        for (const char* encoding : {"UTF-8", "UTF-16LE", "UTF-16BE"}) {
            const QByteArray bytes = written(QChar(QChar::ByteOrderMark) + text, encoding);
            QCOMPARE(decoded(bytes), text);
            QCOMPARE(decoded(bytes, u"Windows-1252"_s), text);
            QCOMPARE(models::convertedIfMarked(bytes), text.toUtf8());
        }
    }

    void aNamedEncodingIsFollowed() {
        QCOMPARE(decoded("K\xF6ln \x80", u"windows-1252"_s), u"Köln €"_s);
        QCOMPARE(decoded(written(u"Köln"_s, "UTF-16BE"), u"UTF-16BE"_s), u"Köln"_s);
        QCOMPARE(decoded(written(u"שלום"_s, "Windows-1255"), u"Windows-1255"_s), u"שלום"_s);
        QCOMPARE(decoded("Köln", u"utf-8"_s), u"Köln"_s);
    }

    void nothingIsGuessed() {
        const QByteArray windows = "city\nGraz\nK\xF6ln\n";
        QCOMPARE(decoded(windows), u"a.csv: line 3 is not UTF-8 text; save the file as UTF-8"_s);
        QCOMPARE(decoded(windows, u"UTF-8"_s),
                 u"a.csv: line 3 is not UTF-8 text; name the file's encoding (--encoding), or save it as UTF-8"_s);
        QVERIFY(decoded(written(u"city"_s, "UTF-16LE")).contains(u"line 1 is not UTF-8"));
        QVERIFY(decoded("a\nb\xC3").contains(u"line 2 is not UTF-8"));
        QVERIFY(decoded(written(u"\uFEFFcity"_s, "UTF-16LE").chopped(1)).contains(u"the file is not UTF-16LE text"));
    }

    void anUnusableEncodingIsRefused() {
        for (const QString& name : {u"Klingon"_s, u"ISO-2022-JP"_s, u"UTF-8//IGNORE"_s, u"Old Klingon"_s})
            QVERIFY2(decoded("a", name).startsWith(u"--encoding: Samsa cannot read"), qPrintable(name));
        for (const char* name : models::kTextEncodings)
            QVERIFY2(models::checkEncoding(QString::fromLatin1(name)).has_value(), name);
    }

    void anEncodingMayBeWrittenWithASpace() {
        QCOMPARE(decoded("\x93\xFA", u"Shift JIS"_s), u"日"_s);
        QCOMPARE(decoded("\x80", u"windows 1252"_s), u"€"_s);
    }

    void aPieceMayEndInsideACharacter() {
        const QString text = u"ab東京😀\n"_s.repeated(3);
        for (const char* encoding : {"UTF-8", "UTF-16LE", "GB18030"}) {
            const std::string bytes = written(text, encoding).toStdString();
            for (std::size_t size = 1; size <= 5; ++size) {
                models::FileDecoder decoder(QString::fromLatin1(encoding));
                std::string utf8;
                for (std::size_t at = 0; at < bytes.size(); at += size)
                    QVERIFY(decoder.append(bytes.substr(at, size), utf8));
                QVERIFY(decoder.isComplete());
                QCOMPARE(QString::fromStdString(utf8), text);
            }
        }
    }

    void aSecretKeepsItsBytes() {
        for (const QByteArray& bytes : {"p\xE4ss"_ba, "\0\x80\x01"_ba, "\xFF\xFE\x01"_ba})
            QCOMPARE(models::convertedIfMarked(bytes), bytes);
    }

    void settingsAreReadAsJavaReadsThem() {
        const QString text = u"sasl.password=päss"_s;
        for (const QByteArray& bytes :
             {text.toLatin1(), text.toUtf8(), written(QChar(QChar::ByteOrderMark) + text, "UTF-16LE")})
            QCOMPARE(models::decodeSettingsFile(bytes), text);
    }
};

SAMSA_TEST(FileTextTest)
#include "file_text_test.moc"

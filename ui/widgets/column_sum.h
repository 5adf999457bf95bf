#pragma once
// The sum of the selected cells of a column, as the status bar words it for messages and for the rows of a query.

#include <QCoreApplication>
#include <QLocale>
#include <QString>

namespace ui::widgets {

class ColumnSum {
    Q_DECLARE_TR_FUNCTIONS(ColumnSum)
public:
    void add(const QString& digits) {
        bool isWhole = false;
        const qint64 whole = digits.toLongLong(&isWhole);
        qint64 total = 0;
        if (isWhole && !qAddOverflow(m_whole, whole, &total))
            m_whole = total;
        else
            m_rest += digits.toDouble();
        m_hasNumbers = true;
    }
    [[nodiscard]] bool hasNumbers() const { return m_hasNumbers; }
    [[nodiscard]] QString text(const QString& title) const {
        constexpr int kDigits = 15; // More would show the noise of adding doubles.
        return tr("sum of %1: %2")
            .arg(title, m_rest == 0 ? QLocale().toString(m_whole)
                                    : QLocale().toString(static_cast<double>(m_rest + m_whole), 'g', kDigits));
    }

private:
    qint64 m_whole = 0;
    long double m_rest = 0;
    bool m_hasNumbers = false;
};

} // namespace ui::widgets

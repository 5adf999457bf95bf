#pragma once
// Puts captured requests and responses into words, and into the fields that control/README.md describes.

#include "embedded-broker/inspect/captured_frame.h"

namespace broker::inspect {

/// A captured frame, walked again outside the broker.
class DecodedFrame {
public:
    /// `frame` must outlive this.
    DecodedFrame(const CapturedFrame& frame, std::int16_t apiKey, std::int16_t version, bool isResponse);
    DecodedFrame(const DecodedFrame&) = delete;
    DecodedFrame& operator=(const DecodedFrame&) = delete;

    /// "shop.orders partition 4, 6 records". Empty if the frame names nothing of note.
    [[nodiscard]] std::string summary() const;
    /// The name of a response's first error, with the number of other parts that failed. Empty if there is none.
    [[nodiscard]] std::string error() const;
    /// An object with `fields` and `bytes`, and a `note` if something is missing.
    [[nodiscard]] nlohmann::json toJson() const;

private:
    const CapturedFrame& m_frame;
    std::string m_bytes;
    Result<protocol::FrameField> m_root;
    bool m_isResponse;
};

/// Like protocol::walkResponse(), but it knows that a refusal of ApiVersions is sent in version 0.
Result<protocol::FrameField> walkAnswer(Bytes frame, std::int16_t apiKey, std::int16_t version);

} // namespace broker::inspect

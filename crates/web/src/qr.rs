//! Encodes a text as a QR code, so that an audience can open the link on a slide with their phones.
//!
//! `qrcodegen` (Nayuki; ISO/IEC 18004) makes the code. It takes the smallest QR version that holds the text,
//! and then as much error correction as fits. A screen is clean but seen from far away, so large modules (the
//! code's squares) help more than redundancy.

use qrcodegen::{QrCode, QrCodeEcc, QrSegment, Version};

/// The dark modules of the code, row by row from its top left corner: 1 where dark, 0 where light.
/// It is a square, without the margin of four modules around it; `None` where the text is longer than
/// any code holds, which is 2953 bytes.
#[must_use]
pub fn modules(text: &str) -> Option<Vec<u8>> {
    let segments = [QrSegment::make_bytes(text.as_bytes())];
    let (least, most) = (Version::MIN, Version::MAX);
    let code = QrCode::encode_segments_advanced(&segments, QrCodeEcc::Low, least, most, None, true)
        .ok()?;
    let side = 0..code.size();
    Some(
        side.clone()
            .flat_map(|y| side.clone().map(move |x| (x, y)))
            .map(|(x, y)| u8::from(code.get_module(x, y)))
            .collect(),
    )
}

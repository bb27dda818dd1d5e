//! Writes the core's answers as JSON, for JavaScript to parse.
//!
//! Unlike `serde_json`, this serialiser cannot fail, so derived code has no error path after each field.
//! Those paths would add several kilobytes to the page's first load. The keys of a map must be strings.

use std::fmt::{self, Display, Write};

use serde::ser::{self, Serialize, Serializer};

pub(super) fn to_string<T: Serialize + ?Sized>(value: &T) -> String {
    let mut json = Json(String::new());
    let Ok(()) = value.serialize(&mut json);
    json.0.pop();
    json.0
}

/// The text so far. Every complete value is followed by a comma.
struct Json(String);

#[derive(Debug)]
enum Never {}

type Written<T = ()> = Result<T, Never>;

impl Display for Never {
    fn fmt(&self, _: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {}
    }
}

impl std::error::Error for Never {}

impl ser::Error for Never {
    fn custom<T: Display>(reason: T) -> Self {
        panic!("an answer has no JSON form: {reason}")
    }
}

impl Json {
    #[inline(never)]
    fn push(&mut self, text: &str) -> Written {
        self.0.push_str(text);
        Ok(())
    }

    #[inline(never)]
    fn literal(&mut self, value: &dyn Display) -> Written {
        _ = write!(self.0, "{value},");
        Ok(())
    }

    /// The names of fields and variants need no escapes.
    #[inline(never)]
    fn key(&mut self, name: &str) -> Written {
        self.0.push('"');
        self.0.push_str(name);
        self.0.push_str("\":");
        Ok(())
    }

    fn open(&mut self, bracket: &str) -> Written<&mut Self> {
        self.push(bracket)?;
        Ok(self)
    }

    #[inline(never)]
    fn close(&mut self, brackets: &str) -> Written {
        if self.0.ends_with(',') {
            self.0.pop();
        }
        self.push(brackets)
    }
}

macro_rules! numbers {
    ($($method:ident($type:ty)),* => $convert:expr) => {$(
        fn $method(self, value: $type) -> Written {
            self.literal(&$convert(value))
        }
    )*};
}

impl Serializer for &mut Json {
    type Ok = ();
    type Error = Never;
    type SerializeSeq = Self;
    type SerializeTuple = Self;
    type SerializeTupleStruct = Self;
    type SerializeTupleVariant = Self;
    type SerializeMap = Self;
    type SerializeStruct = Self;
    type SerializeStructVariant = Self;

    numbers!(serialize_u8(u8), serialize_u16(u16), serialize_u32(u32), serialize_u64(u64) => u64::from);
    numbers!(serialize_i8(i8), serialize_i16(i16), serialize_i32(i32), serialize_i64(i64) => i64::from);
    numbers!(serialize_f32(f32), serialize_f64(f64) => serde_json::Value::from);

    fn serialize_bool(self, value: bool) -> Written {
        self.push(if value { "true," } else { "false," })
    }

    fn serialize_char(self, value: char) -> Written {
        self.collect_str(&value)
    }

    #[inline(never)]
    fn serialize_str(self, mut text: &str) -> Written {
        self.0.push('"');
        while let Some(at) = text.bytes().position(|byte| matches!(byte, ..b' ' | b'"' | b'\\')) {
            _ = write!(self.0, "{}\\u{:04x}", &text[..at], u64::from(text.as_bytes()[at]));
            text = &text[at + 1..];
        }
        self.0.push_str(text);
        self.0.push_str("\",");
        Ok(())
    }

    fn serialize_bytes(self, bytes: &[u8]) -> Written {
        self.collect_seq(bytes)
    }

    fn serialize_none(self) -> Written {
        self.push("null,")
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Written {
        value.serialize(self)
    }

    fn serialize_unit(self) -> Written {
        self.serialize_none()
    }

    fn serialize_unit_struct(self, _: &str) -> Written {
        self.serialize_none()
    }

    fn serialize_unit_variant(self, _: &str, _: u32, variant: &str) -> Written {
        self.serialize_str(variant)
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, _: &str, value: &T) -> Written {
        value.serialize(self)
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: &str,
        _: u32,
        variant: &str,
        value: &T,
    ) -> Written {
        self.open("{")?.key(variant)?;
        value.serialize(&mut *self)?;
        self.close("},")
    }

    fn serialize_seq(self, _: Option<usize>) -> Written<Self> {
        self.open("[")
    }

    fn serialize_tuple(self, _: usize) -> Written<Self> {
        self.open("[")
    }

    fn serialize_tuple_struct(self, _: &str, _: usize) -> Written<Self> {
        self.open("[")
    }

    fn serialize_tuple_variant(self, _: &str, _: u32, variant: &str, _: usize) -> Written<Self> {
        self.open("{")?.key(variant)?;
        self.open("[")
    }

    fn serialize_map(self, _: Option<usize>) -> Written<Self> {
        self.open("{")
    }

    fn serialize_struct(self, _: &str, _: usize) -> Written<Self> {
        self.open("{")
    }

    fn serialize_struct_variant(self, _: &str, _: u32, variant: &str, _: usize) -> Written<Self> {
        self.open("{")?.key(variant)?;
        self.open("{")
    }
}

/// Implements a trait for the members of an array, or with `key` for the fields of an object.
macro_rules! members {
    ($trait:ident::$method:ident($($key:ident)?), $end:literal) => {
        impl ser::$trait for &mut Json {
            type Ok = ();
            type Error = Never;

            fn $method<T: Serialize + ?Sized>(&mut self, $($key: &str,)? value: &T) -> Written {
                $(self.key($key)?;)?
                value.serialize(&mut **self)
            }

            fn end(self) -> Written {
                self.close($end)
            }
        }
    };
}

members!(SerializeSeq::serialize_element(), "],");
members!(SerializeTuple::serialize_element(), "],");
members!(SerializeTupleStruct::serialize_field(), "],");
members!(SerializeTupleVariant::serialize_field(), "]},");
members!(SerializeStruct::serialize_field(key), "},");
members!(SerializeStructVariant::serialize_field(key), "}},");

impl ser::SerializeMap for &mut Json {
    type Ok = ();
    type Error = Never;

    fn serialize_key<T: Serialize + ?Sized>(&mut self, key: &T) -> Written {
        key.serialize(&mut **self)?;
        self.close(":")
    }

    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> Written {
        value.serialize(&mut **self)
    }

    fn end(self) -> Written {
        self.close("},")
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use serde::Serialize;

    #[derive(Serialize)]
    enum Sample {
        Unit,
        Newtype(Option<char>),
        Tuple(i64, bool),
        Struct { map: BTreeMap<String, Vec<u64>>, ratio: f64 },
    }

    proptest::proptest! {
        #[test]
        fn values_read_back_as_those_of_serde_json(
            map in proptest::collection::btree_map(
                "[\\x00-\\x22,\\\\a点😀]{0,6}", proptest::collection::vec(0_u64.., 0..3), 0..3),
            letter: Option<char>,
            number: i64,
        ) {
            let value = (
                [Sample::Unit, Sample::Newtype(letter), Sample::Tuple(number, number > 0)],
                Sample::Struct { map, ratio: 0.5 },
                (),
            );
            let read: serde_json::Value = serde_json::from_str(&super::to_string(&value)).unwrap();
            assert_eq!(read, serde_json::to_value(&value).unwrap());
        }
    }
}

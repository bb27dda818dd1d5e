//! The saved state of an instance: its globals, and the blocks of memory that differ from an image.

const BLOCK_BYTES: usize = 256;

type Block = [u8; BLOCK_BYTES];

pub(crate) struct Snapshot {
    pub memory_bytes: usize,
    pub globals: Vec<wasmi::Val>,
    blocks: Box<[(u32, Block)]>,
}

impl Snapshot {
    /// Beyond its end, the image is zero.
    pub fn new(memory: &[u8], image: &[u8], globals: Vec<wasmi::Val>) -> Self {
        let originals = image.as_chunks().0.iter().chain(std::iter::repeat(&[0; BLOCK_BYTES]));
        let pairs = (0..).zip(memory.as_chunks().0).zip(originals);
        let changed = pairs.filter(|((_, block), original)| differ(block, original));
        let blocks = changed.map(|((index, block), _)| (index, *block)).collect();
        Snapshot { memory_bytes: memory.len(), globals, blocks }
    }

    pub(crate) fn copy_to(&self, memory: &mut [u8], image: &[u8]) {
        let (start, rest) = memory.split_at_mut(image.len());
        start.copy_from_slice(image);
        rest.fill(0);
        for (index, block) in &self.blocks {
            memory.as_chunks_mut().0[*index as usize] = *block;
        }
    }

    /// The memory that it takes.
    pub fn bytes(&self) -> usize {
        (self.blocks.len() + 1) * BLOCK_BYTES
    }
}

fn differ(one: &Block, other: &Block) -> bool {
    if !cfg!(target_arch = "wasm32") {
        return one != other;
    }
    // There, `!=` compares byte by byte.
    let words = one.as_chunks().0.iter().zip(other.as_chunks().0);
    words.fold(0, |bits, (a, b)| bits | u64::from_le_bytes(*a) ^ u64::from_le_bytes(*b)) != 0
}

-- 两个连接各自预订一个座位
CREATE TABLE seats (id INT PRIMARY KEY, guest VARCHAR(20), price DECIMAL(6, 2));
CREATE INDEX by_guest ON seats (guest);
INSERT INTO seats VALUES (1, NULL, 12.50), (2, NULL, 30);

T1: BEGIN;
T2: BEGIN;
T1: SELECT price FROM seats WHERE id = 1 FOR UPDATE;
T1: IF :price < 20 THEN UPDATE seats SET guest = '小王' WHERE id = 1;
T2: UPDATE seats SET guest = 'Ann', price = price + 1 WHERE id = 1;
T1: COMMIT;
T2: COMMIT;

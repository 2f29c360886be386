package io.throughline.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import org.apache.ibatis.annotations.CacheNamespaceRef;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;
import org.apache.ibatis.mapping.Environment;
import org.apache.ibatis.session.Configuration;
import org.apache.ibatis.session.SqlSessionFactoryBuilder;
import org.apache.ibatis.session.SqlSessionManager;
import org.apache.ibatis.transaction.jdbc.JdbcTransactionFactory;
import org.mybatis.caches.hazelcast.AbstractHazelcastCache;

/** MyBatis's cache of a mapper. A count that was changed with plain SQL shows whether an answer is from the cache. */
final class MyBatisCache implements Library {

    @CacheNamespaceRef(name = "shelves")
    interface Shelves {

        @Select("SELECT count FROM shelf WHERE id = #{id}")
        int count(int id);

        @Update("UPDATE shelf SET count = #{count}")
        void fill(int count);
    }

    private final Site site;
    private final Shelves shelves;

    MyBatisCache(HazelcastInstance hazelcast, Site site) {
        this.site = site;
        Configuration configuration =
                new Configuration(new Environment("shop", new JdbcTransactionFactory(), site.database()));
        // The library's own subclasses differ only in that they start an instance, once for the whole JVM.
        configuration.addCache(new AbstractHazelcastCache("shelves", hazelcast.getMap("shelves")) {});
        configuration.addMapper(Shelves.class);
        shelves = SqlSessionManager.newInstance(new SqlSessionFactoryBuilder().build(configuration))
                .getMapper(Shelves.class);
    }

    @Override
    public void firstUse() {
        site.execute("CREATE TABLE shelf (id int, count int)", "INSERT INTO shelf VALUES (1, 5), (2, 5)");
        assertThat(shelves.count(1)).isEqualTo(5);
        assertThat(shelves.count(2)).isEqualTo(5);
    }

    @Override
    public void afterIdleSeconds() {
        site.execute("UPDATE shelf SET count = 6");
        assertThat(shelves.count(1)).as("the cached count").isEqualTo(5);

        shelves.fill(7);

        assertThat(shelves.count(2)).isEqualTo(7);
    }

    @Override
    public void afterRestart(boolean stored) {
        site.execute("UPDATE shelf SET count = 8");
        assertThat(shelves.count(1)).isEqualTo(8);
        assertThat(shelves.count(2))
                .as("a restart does not empty a stored cache")
                .isEqualTo(stored ? 7 : 8);
    }
}
